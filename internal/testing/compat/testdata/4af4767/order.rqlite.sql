-- Written at 2026-12-25T20:22:24Z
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
('open','order',1,'01a2aede73aaec308735755e5afbd732','',1798230143914429,1798230143914429,'RUNNING',1,'','{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.9143994}'),
('paying','order',1,'01a2aede73aa6ffc034a794b5e2cf8b8','',1798230143914165,1798230143914165,'RUNNING',1,'','{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.9140728}'),
('unmailed','order',2,'01a2aede73d6740d164df5595724ec0f','01a2aede73b0f72914b2be43b18beb37',1798230143920212,1798230143958605,'DONE',2,'["paid","",""]','{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2026-12-25T20:22:23.62162025Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230143.9201612,"finished_at":1798230143.9585803}'),
('overdue','order',1,'01a2aede758408314da265f6d8b2a40f','',1798230144388824,1798230144388824,'RUNNING',1,'','{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798230144.388771}');

INSERT INTO quorate_inbox VALUES
(5,'order','open',494660523785,4951830143915,'expire','{"id":"b6cbdacc391fc3f2494b8609f700777d","kind":"timer:expire","created_time":"2026-12-25T20:22:23.91442089Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(6,'order','paying',494660523799,4951830143915,'expire','{"id":"2ba30c0c56a2ee118c4ef56cb33d9794","kind":"timer:expire","created_time":"2026-12-25T20:22:23.914141386Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(8,'publisher:mail','unmailed',1029580924944,0,NULL,'{"id":"efddc864ceff7ce3067beb7226a9a4e4","kind":"mail","created_time":"2026-12-25T20:22:23.958565387Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}',2,1798230144505,0,'the mail server is down',0,0,0,0,0,''),
(10,'order','overdue',494660523787,1798230204389,'expire','{"id":"05c5e000ec0b245ed6c639e02c0b9f6c","kind":"timer:expire","created_time":"2026-12-25T20:22:24.388805093Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL),
(11,'order','paying',494660523799,0,NULL,'{"id":"01a2aede75c959b6fbdc8a0c62cbca2b","kind":"paid","created_time":"2026-12-25T20:22:24.457719106Z","received_time":null,"data":{"At":"2026-12-25T20:22:24.457713826Z"}}',0,0,0,NULL,0,0,0,0,0,NULL),
(12,'order','accepted',494660523776,0,NULL,'{"id":"01a2aede75ce035e878eebfad1692032","kind":"placed","created_time":"2026-12-25T20:22:24.46238761Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}',0,0,0,NULL,0,0,0,0,0,NULL),
(13,'order','accepted',494660523776,0,NULL,'{"id":"01a2aede75d6d869f3ba275daf8449af","kind":"paid","created_time":"2026-12-25T20:22:24.470174241Z","received_time":null,"data":{"At":"2026-12-25T20:22:24.470169462Z"}}',0,0,0,NULL,0,0,0,0,0,NULL);

INSERT INTO quorate_sent VALUES
('01a2aede726319aec0571e537aff0033b50d'),
('01a2aede726319aec05735d8fd6dddbc1727'),
('01a2aede726319aec0574c5ee0c22c3766dd'),
('01a2aede726319aec0579299b54073643144'),
('01a2aede7467f26ac69e69f1a6a5c7f5f149'),
('01a2aede75c9ec2512f971b6cfab4e0f056f'),
('01a2aede75c9ec2512f9d0e1c538e907f270'),
('01a2aede75c9ec2512f9eb2f112218927052');

INSERT INTO quorate_migrations VALUES
('coordination',2);

INSERT INTO quorate_locks VALUES
('~','','',0,8,0,0),
('~fleet/publisher:mail/11','','v2.Y3ZKQ2NT7DLYPVUCSPKLLU4NYO+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/28','','v2.XVLLVTWMAHNGLAXJGZJ3RVJ4BP+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/38','','v2.PNKRSAGDKBDME4CTETKY3RI2KE+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/4','','v2.M54VYJZSK2NDEQLJ55WXAJK7C4+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/31','','v2.WOCISEDIXSHACXORYWGUEE6SC2+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/63','','v2.M7XXBH7ON35QWLJFTAXINON5WT+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/0','','v2.FYCC6YKTAT73ORFEA5MT5MED57+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/1','','v2.O6UMS6Z4VPCG4NDZ4KKIKXS2NC+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/10','','v2.FBMTYI65S26ISVFZW3T3DSDKB3+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/12','','v2.NVBCK4P7PESWF7VA4ADTJV6GWE+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/13','','v2.BHZAJ6Q3I3MPX2F4DLGONIWFVO+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/14','','v2.ZS7YZ3XO2X2PSUVJBYBG4OWNMP+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/15','','v2.EUP5URCYENSOWHFHCVDRVQKXHF+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/16','','v2.VRYKU3UI4G4WDORSTKTJZ6XFBG+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/17','','v2.2NOOO65IRNOYPCGZABTUZV7BQY+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/18','','v2.UKZAIJ5KECG77QRZCMHTALDY6D+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/19','','v2.ORHCXRGZQ227J35JNM6KCSUGBS+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/2','','v2.2RIPKRZJWW3KPBK3EGVMYEM76U+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/20','','v2.37MV3WNQUNMD4Y62CHEQ5OSSY6+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/21','','v2.35RFTXIKZKSKMB3HXZSPXOXUNA+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/22','','v2.RTERLURNDUZ3OFFUBVCFRYL3DO+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/23','','v2.CZU43EQEIDE2FLGCSYT63SM4IW+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/24','','v2.LTVK4KAQ2XW4E2VVDMX3SZTKPM+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/25','','v2.TV33DJJ7OO7I4JX2E3INGXSRTA+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/26','','v2.H5CD7MREXKBSPCXXWLWJHMCQJG+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/27','','v2.27RP5LZ7QCFJCHK7TDYIMUPJRK+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/29','','v2.PNSXQ5ZYE6CMDESDGUKTR7SMHO+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/3','','v2.7IHWJFZSQFDHCWLMJOTKPE2SYN+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/30','','v2.YJT5VYAL3GUICE7VQ5EA7TXEFP+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/32','','v2.SNHIEUA7TNS7Z5KNTFZFGNPUKJ+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/33','','v2.JLFY2O4ILESE3VY63VBQEKWWIH+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/34','','v2.AFNFCJWJ7HP4NJBTNXW65BZ362+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/35','','v2.WVEU47XWH3WHCQ7LBSRLAOB5HF+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/36','','v2.V6TQVOBCOGG4PQNYPGO3A4MB5U+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/37','','v2.U4SYMKQ42SXL5P2WTQ4ZKTEZHT+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/39','','v2.AT74DWVZ7ZDZKGNUM5LKLLXS5D+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/40','','v2.SYGLX6FWFOSHYNAGWNRVKT477R+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/41','','v2.2UG7OYYYQZBSFER6KTYRGKQRRD+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/42','','v2.CGIMSOARXGUKYICYYS2CMLW5ZX+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/43','','v2.2TEQUWOVQCDWY7332IHPY6QBQE+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/44','','v2.VLVLCBK6DELEM2GDJIIAGAVGO2+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/45','','v2.DL4NY4S545Z3NHMWOU6LEIG54F+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/46','','v2.QPA462BF4TZOJCERA3JKFTOBAK+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/47','','v2.WT3ABAP7RW5SL4DNTZKRPDT4VT+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/48','','v2.MM7LN4X5UNVTBZZORB3ZPLI6VA+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/49','','v2.EEDLQFEHFXUQDL4WEK7U6QXHEX+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/5','','v2.O34UTWF3W6ZNLUOWFQ2N3LRJDM+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/50','','v2.ENF43FQZQ6P2XUKOCYAPC4ASNL+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/51','','v2.LW6EBNOC2PLGTGVNRIHO2Z6NVI+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/52','','v2.FCFGHIRDSQ3NUFSZWP7ACRK4QT+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/53','','v2.HIAWZLMRO6JG2NUKDKGXGNJH2O+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/54','','v2.5BTO463BWLSH4KAYQPTO5L6WRK+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/55','','v2.4LUT5JLCTNED7YM3MS3J6W6BOV+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/56','','v2.2DZVPF36BCDGYODRYSDEQ36GOS+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/57','','v2.6QYL2Q5KD6MEY35423Q5RA4SGD+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/58','','v2.MT3DLMOIS7XHBLVH2XJK4I44YF+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/59','','v2.4CTA7CHUVUI4G2CHQMYHESGADQ+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/6','','v2.Z5QAEUJM2UQVAFE7IZJDJIAUFH+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/60','','v2.LFB2JL5I2JKM37BAUT6GAU7BEV+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/61','','v2.VIJGFQCGK7BBY3LQGTQZ66ULKK+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/62','','v2.5N556QH5FX4MUVP63ID6DONB5F+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/7','','v2.J33SJDIS7JIQJ4KCAVCGXQQJGJ+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/8','','v2.KB5MF2VVXYIJB7OXRTDLQZRWYF+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/publisher:mail/9','','v2.BYIXBWX4FGMIWC47HQPVAPTOLU+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/0','','v2.BRVPEUILIQH2CSA3NYISV7PKZA+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/1','','v2.KV2DEK5KM6D4RXQ2A3FWDJY3FG+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/10','','v2.N3YOVCWACZAJ7Z3OBGHSEYL736+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/11','','v2.4XA7EWX65RJY2JP5ZYYD3NX3LS+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/12','','v2.EZKG36MP4W22YJ5XQDR2IK2VFF+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/13','','v2.O47OFHU2BBFWS7ZDVFWTABQ36T+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/17','','v2.W5AFRXFMKWCVMNV5WE2N3ZLSR7+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/19','','v2.PF24BJJTJ7ARBM6XTMXM4EDKG3+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/20','','v2.JM7VXWRGWBUHGYVBBCN4XN6YCK+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/21','','v2.7WRIVQRKD4XRES7C2PZNN2H4CE+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/23','','v2.Q5UOQY26CT57XLOVN4DQEBE3JO+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/24','','v2.73SOVFGSC5TWOJKFUHM3SIERY7+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/25','','v2.2T7JREFMZHDC6VAYZMU7574KA2+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/26','','v2.QNFMXZVBG5SHG2IQFYQPI2B5GE+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/27','','v2.CIQLCLKNAXK6ZYAFPYVVCFFZBC+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/3','','v2.ZDXUP3GOXV6ZAXGCNUSP2TKRCK+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/30','','v2.PBEPPKBHGFBCTHTH22TNHJAUMQ+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/32','','v2.GCRN2EGBEBLJVGBTMM7SYZFAEA+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/33','','v2.X5OL3POHYJECOXVP5O6PY7ZPWG+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/34','','v2.R66NSFL4KG4OWZ42SGX3FB4PGB+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/35','','v2.MFP4D73GFBCBRJ4JIPE3AA2SHI+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/36','','v2.476MAF76DAFXRNNJUOIXVK3DHB+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/37','','v2.5MPLOR4YBGMGMYPDYQPCKN6JFO+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/4','','v2.D7VT2YPBIOBWSUMNG6OIJJHF2G+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/40','','v2.MEN5ZK4XCU75Q5EAYFBD7H7G7O+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/41','','v2.2PQDJEEOWOI4MQNZP55XBAGOJW+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/42','','v2.LMTKNQQ7QZKGNMKYMOOHLTPRV6+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/43','','v2.23IZ5VGMVNNZTTHSIZGMDR4ZXX+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/44','','v2.RH5D2HOCMUV45C4CRUJKNGERU2+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/45','','v2.ILKTZQFRKC75KEAR2GLZYKEVD5+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/48','','v2.UX7IKEEKSZAAUPNE3YRDNFPHUU+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/5','','v2.IZMNVR6Q7P5RHP6C3OGI7DIQXR+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/51','','v2.33GO3YWCQSV7ETDWXNDPV2Y7Q6+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/52','','v2.VBVTHW2F3M4DDBCUFZAYCHV3JQ+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/53','','v2.BVVRGRWJCFLTD2PN6GUAOBTMWT+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/54','','v2.BVRIJQUW2WSNIEWR4BF2RU6AZJ+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/57','','v2.34EMCFBNQBKXIPVNCIU755LN53+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/59','','v2.F4SY7TFTLYWKQN4UJROFQO2QL5+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/6','','v2.NNFN6UV6J63Z3X3YQ2ES3PK7CK+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/62','','v2.FD6JKCIXGMA7WU74QC46XJBO5X+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/63','','v2.QD5GPZSCBG4CBXR75QY5ANA4IB+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/8','','v2.HHTN3B6CGNOURS7SMCEB6OT2FM+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/9','','v2.TFBQDNWGHZG6PA3AMXZPQFXLJX+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/14','','v2.RMPZ6UJVIP6KMEXY2QDZ23DPY6+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/15','','v2.POKXQGRKEJIP6INBR2E76FSY46+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/16','','v2.FCS4UFPWWT6PXD4SKBUAJRPHOJ+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/18','','v2.64VK3SSVCKWJIZER3J5GGLZH4N+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/2','','v2.2IMJZNKRC3GRDPTTW27HY25C3Q+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/22','','v2.7RPZZ27O6Z4UP2LT4KLRVVB4C6+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/28','','v2.NDA4WQDOK3RR3BLP5UNGLZM2JE+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/29','','v2.V36WG2EDCRCMACQ5VAJXHM3GRV+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/31','','v2.UTL4VLSCRY3X7QTCYXCIZ7GSTI+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/38','','v2.PJJVXT2BC2UIMRLP5PJIZHKNT2+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/39','','v2.NSECPA5CDRLSCB5JYQ4NX7F3CN+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/46','','v2.7KRESMPV24HLYVT7FSQ4NFHEDE+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/47','','v2.RS3YYNN6RK3KIKBYQHOAQUAQ3Y+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/49','','v2.KSCJLFN4BFRXGRASKJIFPRO7HA+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/50','','v2.KVPSY3RFJBCEKE2P4UO4SS3EUY+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/55','','v2.NV5UHMJJMJ7AGYM37R4KRIGJT4+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/56','','v2.DWJNCAGB26P4K5UO4H3XD3G4MT+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/58','','v2.SZEVV3E6EMHISC3YZQWDO77QDL+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/60','','v2.JFTJ3RGSKGJ7FZEAWCLSEZJ5TM+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/61','','v2.PN7OBJPJ2EG7S7LYJ52M3LKLLR+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0),
('~fleet/order/7','','v2.YQHIANKJQYBLA4JAT23ZDFUXYM+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,4,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~fleet/publisher:mail','x','v2.JGWCNGWREU2VTNAJZRAQIGLOOB+ghwt1td3wnh9~vm:21192@e2496ac37d7be5ba.21192.56970',2,15000000,1798230159021341,0),
('~fleet/order','x','v2.25PRNBSR5ICQPIHAQ3244ICTQM+ghwt1td3wnh9~vm:21192@e2496ac37d7be5ba.21192.56970',2,15000000,1798230159038968,0),
('~fleet/publisher:mail','x','v2.WXR2B6SJJBAXYNB2VXHNPESQX4+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,15000000,1798230159411647,0),
('~fleet/order','x','v2.L2GNBXUCP5AGLA4USLYO2W6GTW+7ym8w9j3j8gi~vm:21192@e2496ac37d7be5ba.21192.56970',2,15000000,1798230159411647,0);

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

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
