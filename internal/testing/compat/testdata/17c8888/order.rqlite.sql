-- Written at 2026-12-25T03:27:00Z
CREATE TABLE quorate_schema(id INTEGER NOT NULL PRIMARY KEY CHECK(id=1),version INTEGER NOT NULL);

CREATE TABLE executions(id TEXT NOT NULL PRIMARY KEY,definition_id TEXT NOT NULL,version INTEGER NOT NULL,commit_token TEXT NOT NULL DEFAULT '',quorate_before TEXT NOT NULL DEFAULT '',quorate_created INTEGER NOT NULL DEFAULT 0,quorate_moved INTEGER NOT NULL DEFAULT 0,quorate_list TEXT NOT NULL DEFAULT '',quorate_listed INTEGER NOT NULL DEFAULT -1,quorate_summary TEXT NOT NULL DEFAULT '',data TEXT NOT NULL);

CREATE TABLE outbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,target_id TEXT,event TEXT NOT NULL);

CREATE TABLE processed_events(execution_id TEXT NOT NULL,event_id TEXT NOT NULL,quorate_at INTEGER NOT NULL DEFAULT 0,PRIMARY KEY(execution_id,event_id)) WITHOUT ROWID;

CREATE TABLE timers(execution_id TEXT NOT NULL,path TEXT NOT NULL,fire_at REAL NOT NULL,PRIMARY KEY(execution_id,path)) WITHOUT ROWID;

CREATE TABLE spawns(seq INTEGER PRIMARY KEY AUTOINCREMENT,parent_id TEXT NOT NULL,child_id TEXT NOT NULL,root_path TEXT NOT NULL,context TEXT NOT NULL);

CREATE TABLE trace(execution_id TEXT NOT NULL,idx INTEGER NOT NULL,entry TEXT NOT NULL,token TEXT,PRIMARY KEY(execution_id,idx)) WITHOUT ROWID;

CREATE TABLE quorate_inbox(seq INTEGER PRIMARY KEY AUTOINCREMENT,definition_id TEXT NOT NULL,execution_id TEXT NOT NULL,slot INTEGER NOT NULL DEFAULT -1,due INTEGER NOT NULL DEFAULT 0,name TEXT,event TEXT NOT NULL,attempts INTEGER NOT NULL DEFAULT 0,retry_at INTEGER NOT NULL DEFAULT 0,parked INTEGER NOT NULL DEFAULT 0,error TEXT);

CREATE TABLE quorate_labels(execution_id TEXT NOT NULL,name TEXT NOT NULL,value TEXT NOT NULL,PRIMARY KEY(execution_id,name)) WITHOUT ROWID;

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

INSERT INTO quorate_schema VALUES
(1,3);

INSERT INTO executions VALUES
('unmailed','order',2,'01a2ab3cd502dc0afc8977ba27b6393b','01a2ab3cd4f488be60a7347e86db61eb',1798169220340854,1798169220354570,'DONE',2,'["paid","",""]','{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2026-12-25T03:27:00.230499706Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798169220.3407953,"finished_at":1798169220.3545587}'),
('open','order',1,'01a2ab3cd4f63ac338fac64c0f206556','',1798169220342623,1798169220342623,'RUNNING',1,'','{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798169220.3425863}'),
('paying','order',1,'01a2ab3cd4f6162b703552a2226ff779','',1798169220342771,1798169220342771,'RUNNING',1,'','{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798169220.3427496}'),
('overdue','order',1,'01a2ab3cd58f087ac671ac60d6c2673e','',1798169220495956,1798169220495956,'RUNNING',1,'','{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798169220.4958959}');

INSERT INTO quorate_inbox VALUES
(6,'order','open',494660523785,4951769220343,'expire','{"id":"70d97bdce5315b296e18237b04c1fb24","kind":"timer:expire","created_time":"2026-12-25T03:27:00.342613779Z","received_time":null,"data":{}}',0,0,0,NULL),
(7,'publisher:mail','unmailed',1029580924944,0,NULL,'{"id":"e7bbfe29a4151321cf8bfd500543b60d","kind":"mail","created_time":"2026-12-25T03:27:00.354550752Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}',2,1798169220649,0,'the mail server is down'),
(8,'order','paying',494660523799,4951769220343,'expire','{"id":"a7de5c7eb9138fca93173a44750a0c5b","kind":"timer:expire","created_time":"2026-12-25T03:27:00.342766084Z","received_time":null,"data":{}}',0,0,0,NULL),
(10,'order','overdue',494660523787,1798169280496,'expire','{"id":"e07a35f207f7e5769f4f1d7a37055d7c","kind":"timer:expire","created_time":"2026-12-25T03:27:00.495941997Z","received_time":null,"data":{}}',0,0,0,NULL),
(11,'order','paying',494660523799,0,NULL,'{"id":"01a2ab3cd5bd9388fe30804b69928fb0","kind":"paid","created_time":"2026-12-25T03:27:00.541494932Z","received_time":null,"data":{"At":"2026-12-25T03:27:00.541491425Z"}}',0,0,0,NULL),
(12,'order','accepted',494660523776,0,NULL,'{"id":"01a2ab3cd5c492888377ef7271fedd19","kind":"placed","created_time":"2026-12-25T03:27:00.548793493Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}',0,0,0,NULL),
(13,'order','accepted',494660523776,0,NULL,'{"id":"01a2ab3cd5cc77a7f9b5467d2149b082","kind":"paid","created_time":"2026-12-25T03:27:00.556518102Z","received_time":null,"data":{"At":"2026-12-25T03:27:00.556514044Z"}}',0,0,0,NULL);

INSERT INTO quorate_sent VALUES
('01a2ab3cd45d09c408c57ead388040d595f2'),
('01a2ab3cd45d09c408c5ae7c337ba83bd12e'),
('01a2ab3cd45d09c408c5d0100de7700f9996'),
('01a2ab3cd45d09c408c5fd7794084cee4c32'),
('01a2ab3cd5207ed7ca11bba7b495fb0c1ad1'),
('01a2ab3cd5bdabe32f664891d9a3f0bed338'),
('01a2ab3cd5bdabe32f668abc879ce58c2f86'),
('01a2ab3cd5bdabe32f66d9f71285521c2ea4');

INSERT INTO quorate_migrations VALUES
('coordination',1);

INSERT INTO quorate_locks VALUES
('~fleet/order/30','','IDMZDP7P5SZLGTYFE3X76OC253@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/48','','LXEQ77C2IPSF7FHTQRYWV6MS2O@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/36','','WOYTDCAKAZRUYFVPIJ7HKBSOZK@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/12','','ISG4ZSMELNEJLITITTFOCVYIQ4@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/14','','3XX5ARVNWVOXVR237XVV7FXJDD@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/54','','VDUXNFZRKXFLKGMNPJGEHRXOIE@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/52','','RUQVMH5X2N4FA2AZFSAPNK6BDY@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/0','','BHVBBC57G5XAZUOWHUTPMZUGG7@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/1','','MUVFGN2TCRILAUFTC2HROKQK5O@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/10','','4R6S6LSG5Q7FKGSKTGG3FZP7SC@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/11','','4DQUDU5ITVULVTJ4GX3N3ZJYG2@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/13','','USJJZKVZEECACNXJBZS6ZZZ2B3@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/15','','F7SWZNFWWVKUHOULV7UTVFQPXG@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/16','','MYOYSZS2NYT5LCTI34VFJKOJC3@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/17','','CCSWKO6HIH7YGRJPBG5TGABD7F@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/18','','YHNDI7JWF56NEZIQB2QMP2YNOG@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/19','','4ZHJW7DP2NPHOW5ZHQWWRIIP7U@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/2','','TU26KRLK4YCU56UQXJE5XKY5TR@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/20','','446Z4AEQWZEE2P5T35H2ED6EX2@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/21','','N6HXBQOOD7PB2EFGGEBBUAT4KR@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/22','','2JGRFKDUYPW7EFEPDBO4O7OTUH@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/23','','FH43ADONG7JEUCWVTVF6HRCSHS@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/24','','5OFFPXTIQJFMKSJM5MWBJO6QZS@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/25','','WCJG6EBXDIW2JW4MEGVCGUJH6E@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/26','','GXFSNPGMIAINDQ535Q3YQJMU3G@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/27','','QFIKHAMTXUQ5DGLVVFVUZMQWN6@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/28','','EHHYKATRMZO352BK6RWJUMR5MB@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/29','','3RILPNZXKWADUMYQWTBBUBKFNP@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/3','','PABYXJ2RSFOLO32PTIC3A73OI3@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/31','','LTKCF4R33O2OL4ANERR6S56G2R@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/32','','IGNLIQ7K6DUI2HG3JN4BDZCBGI@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/33','','C5E4SGNBC27H2FI42DLWPBLAWY@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/34','','3BZ3OM5SRH5WVEUJXFSZ2QJA2G@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/35','','NFFEHJINYOLSX2KDLEQCT6WZ2H@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/36','','JNZ3PLJKRRCZKTBAHXZX7S5NLB@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/37','','MHU4SAFHVINGYA72D7STO2YHJG@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/38','','YAIVZOFPSXKGJUXMLCSU3SHGOH@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/39','','BQULUGGEGBNUU7B3LFI6XVV7QW@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/4','','ILSMWHKOCIOQBQ6YMULLH5KIOZ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/40','','KWQ2A4QK5UGRJI43UNE3R5Z4R4@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/41','','GFYR4WLVJL45A6H7SNKPNMHF63@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/42','','VFOHPVTI6FCBEB4DGKOVAYVY44@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/43','','4LOXJQLBSGJQ4FGYFQH777GDCI@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/44','','VQXKBYVGOP76FXKOYOFE4DCHV3@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/45','','HSPBCFQPX655HDTSNSXZFGL3MV@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/46','','OFJOB2KLBKC5RU4YOGVGHYS22M@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/47','','CARJA3SWBFC4XSKFD5VVHPXKOU@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/49','','UFNTABB3B376BBFPKPDRZ22JNO@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/5','','II77N5272SKKYBZMYI5RA5J46X@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/50','','7O6TGHXIRDK2VJ5UO3CKNTI53T@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/51','','354W5PALI6LYTNUX6XEYR47G6X@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/53','','Q2FBJZPKZ4PYZMWM6R57JTLGPD@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/55','','LGMWCGAU2J77SXHYEZGLQ4K4VM@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/56','','AC6OM2OOS3YIYXCPOXVM5CEZOF@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/57','','DBNZED4MXRFM66AQJOSARCE6PM@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/58','','ZDPFF3XXSV36YLKRQSRLP3FNGH@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/59','','3CFTUJWFBXMAQIGGWVDBB2RWTO@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/6','','BL6JOFFUQZUPG5HX6DX77T56GL@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/60','','QBSMTXDJUGXJM4ZVKOQHW56MLX@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/61','','OIRGNQGC5DITN2XHM6U6CUMPX4@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/62','','PHXEHAKXNRRT5YZCJLAGSSTGHF@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/63','','KZR2JUXW5DTUDMVNGURBJ5KTVK@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/7','','LWX5QGAEXH2Y3XFVE7C6ZMF2YY@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/8','','N3BG6WWPS7NZOKK2RDF37H746M@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/9','','OU72HZ2EZP7ZCWJSSHE2D3IVBR@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/0','','IBY4RXSAVNMQUJCVWITXD4QVNV@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/1','','XVGN2EGW5SNPZWKEJ6FJ7NTFMJ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/10','','Y37TBOMOQ4W6ESCYQDVZSOKJXE@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/11','','VDQHQGH3S6Y663RAGZVFVJXYQL@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/12','','PIPANTTF4NWVIODTFT4EETBLRM@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/13','','FF6WQD4HEMHGGWOJYBDBIBVP5T@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/14','','ZNKDH5XXGCSQZIF5CC2GDYJUJY@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/15','','JTFTVCKHTZSDKT3C4TGLR4T436@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/16','','ODZ5CKLHTTK7V54DSF66XH4ZW6@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/17','','757WUX7UD5K4K5MJQSCADNLFGD@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/18','','ZV3XRJX66MBVUIRSY6K6JAEWXD@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/19','','JTCY4GHXURJHOODJXK25OW54OY@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/2','','OGDBKVBCXCX2GPVQZNROUB62GR@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/20','','3AYLG25T4WJLWUH5GVCSUY7ZVQ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/21','','XQEDLHR7CXJ2M6G76CAPCUHGZS@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/22','','MQ3TMT5BSZ7ZLQ5VGQ3D5DUI2R@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/23','','HK254YN73CBU4WXKVLIQLG3IOA@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/24','','STSUOF276JMZVGUPAE537SO4OZ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/25','','M26UT3OLN434HNXRM3UJZGT2LW@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/26','','UMKS3766PFDV3BPCQD4QD6UDDW@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/27','','ZM7KUD6N4NAANZ7OWFEOYOGYKW@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/28','','5AY7YNX4XZQ55QOX252AHFSHFZ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/29','','FSWXLKWEY5RL374VWUIOTRZ5VD@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/3','','WPUXRMXEDNYDVZ2UI7QIS326KA@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/30','','EBAYIAIZ3GCOILUERQYQGJKC56@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/31','','VUNP7LA35QFEHOKCCUHHP642XE@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/32','','GS23WECQCIQRXUGP4IMAQ6OIGE@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/33','','SFYATPEEUXHZN2F7CYEINVDKVJ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/34','','VQ5C3GF3VWZWMUTOWYCSP5EK2X@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/35','','N454SVLX2UMKAGSG375HHUHMUH@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/37','','ALZP44IM5C57FIXDZWWM4SVPT7@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/38','','JLW3YMQ4UKCJIMLGPAXNY3O63E@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/39','','AUFN6LTWRFLL4N2F33DSFSKQ5H@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/4','','BB3MXDRDNO733ID7EUUJRVLXYC@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/40','','UM3Y5YPYV5Y5TV37H6CZKXTF6Z@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/41','','L4GO6HYHAWHAWMAKBLSOYW52IK@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/42','','KACVRI44KXUWOMB7EV47EVMLRB@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/43','','WOIKENSIRDGSJ4FYTZYEF6ZEBB@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/44','','MVRXQQQGR7TXXCOYP3SXYSBNSI@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/45','','KQJ3IDTC6YIS5RRZNX2BMA6I7K@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/46','','PMZH6GA7M4P44PSLGMNSBQAXLG@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/47','','SAKGJIJG5AIN5G5H4NEICUBP5E@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/48','','4BQD3BACH4Q3VN7POXMHN6CA5V@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/49','','27ZHAJQXT2UEKKX4B7QODN2E3Y@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/5','','W77UL6ISVRMQ56IHRHL2HV6VMS@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/50','','33GVPFKJSJQXSTKQXXGWIN65AB@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/51','','IIYYEY72W3CHDU536IFLXY7ERN@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/52','','4SVJJ5JHFKGRR6IZA76ODIJLMR@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/53','','EP7PRMOMBU7ZNF3FGPMAHT3LCU@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/54','','CO7JSC7BCBZGDXHRSOWY2NTNVK@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/55','','LG4MIO3TBLSQZXHFWKPX62SUWI@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/56','','SKLCMBIKADZTN3PALJYLXC6BPW@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/57','','U6YR5NTRFENFDQE5UKG75EK7X5@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/58','','PBJK2SPTUXTX54VVXIQH3VB5FY@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/59','','OMY3YAEIR5KH2KELZSU3ROEQKZ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/6','','3A5Z3QM5GRKKSMS6UQQ4DSI7L3@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/60','','V3WEANWVYHSULTBZ5BTROPSTUQ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/61','','XQMRK66BLJA2QFKFDEM72G3HSP@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/62','','YFFU4PXAHZPUNWG3K6MRLUA6AJ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/63','','VMI5CV6GGG7SWSQKE5LBX57EHX@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/7','','K2HFVKSAYNRDKYPEQ6MIF5FAIF@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/8','','RR4PCZW3EHMHTJ6ND4SE5COZID@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/9','','XGCEQIYRAZRUNDYH5VV2O2OWR2@a9c89cfc5657b546.22707.610077',2,4,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~fleet/order','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~fleet/order','x','F2JVTEWYLNCD6FGJPUX2JX56GZ@a9c89cfc5657b546.22707.610077',2,15000000,1798169235374850,0),
('~fleet/publisher:mail','x','TLCB7GK6EDIX3PFUGYSQ7AGWMK@a9c89cfc5657b546.22707.610077',2,15000000,1798169235370526,0),
('~fleet/order','x','4AMMQ65XP2VLNKGYSF3YVTA5KC@a9c89cfc5657b546.22707.610077',2,15000000,1798169235505434,0),
('~fleet/publisher:mail','x','C27DTMLE5TXKKPOZGVBXH24VWM@a9c89cfc5657b546.22707.610077',2,15000000,1798169235507582,0);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',13);

CREATE INDEX quorate_executions_definition_list ON executions(definition_id,quorate_list,id);

CREATE INDEX quorate_executions_moved ON executions(definition_id,quorate_list,quorate_moved,id);

CREATE INDEX quorate_labels_value ON quorate_labels(name,value,execution_id);

CREATE INDEX quorate_processed_at ON processed_events(quorate_at);

CREATE INDEX quorate_timers_due ON timers(fire_at,execution_id,path);

CREATE INDEX quorate_inbox_parked ON quorate_inbox(seq) WHERE parked=1;

CREATE INDEX quorate_inbox_due ON quorate_inbox(due,seq) WHERE due>0 AND parked=0;

CREATE INDEX quorate_inbox_now ON quorate_inbox(definition_id,seq) WHERE due=0 AND parked=0;

CREATE INDEX quorate_inbox_name ON quorate_inbox(execution_id,name) WHERE name IS NOT NULL OR due>0 OR parked=1;

CREATE TRIGGER quorate_others_inserted AFTER INSERT ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET quorate_listed=version,quorate_created=CASE WHEN quorate_created=0 THEN CAST(coalesce(json_extract(d.j,'$.created_at'),0)*1000000 AS INTEGER) ELSE quorate_created END,quorate_moved=CAST(coalesce(json_extract(d.j,'$.finished_at'),json_extract(d.j,'$.updated_at'),0)*1000000 AS INTEGER),quorate_list=CASE WHEN json_extract(d.j,'$.status') IN ('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED') THEN json_extract(d.j,'$.status') ELSE '' END||CASE WHEN coalesce(json_extract(d.j,'$.parent_id'),'')='' THEN '' ELSE '+' END,quorate_summary=json_array(json_extract(d.j,'$.outcome'),json_extract(d.j,'$.active_path'),json_extract(d.j,'$.parent_id'),substr(json_extract(d.j,'$.error'),1,200)) FROM (SELECT CASE WHEN json_valid(new.data) THEN new.data ELSE '{}' END AS j) d WHERE id=new.id; DELETE FROM quorate_labels WHERE execution_id=new.id AND name IN ('.parent','.error'); INSERT INTO quorate_labels(execution_id,name,value) SELECT e.id,n.name,json_extract(e.quorate_summary,n.path) FROM executions e,(SELECT '.parent' AS name,'$[2]' AS path UNION ALL SELECT '.error','$[3]') n WHERE e.id=new.id AND coalesce(json_extract(e.quorate_summary,n.path),'')<>''; END;

CREATE TRIGGER quorate_others_updated AFTER UPDATE ON executions WHEN new.quorate_listed<>new.version BEGIN UPDATE executions SET quorate_listed=version,quorate_created=CASE WHEN quorate_created=0 THEN CAST(coalesce(json_extract(d.j,'$.created_at'),0)*1000000 AS INTEGER) ELSE quorate_created END,quorate_moved=CAST(coalesce(json_extract(d.j,'$.finished_at'),json_extract(d.j,'$.updated_at'),0)*1000000 AS INTEGER),quorate_list=CASE WHEN json_extract(d.j,'$.status') IN ('PENDING','RUNNING','DONE','CANCELLED','SUSPENDED','CANCELLING','FAILED') THEN json_extract(d.j,'$.status') ELSE '' END||CASE WHEN coalesce(json_extract(d.j,'$.parent_id'),'')='' THEN '' ELSE '+' END,quorate_summary=json_array(json_extract(d.j,'$.outcome'),json_extract(d.j,'$.active_path'),json_extract(d.j,'$.parent_id'),substr(json_extract(d.j,'$.error'),1,200)) FROM (SELECT CASE WHEN json_valid(new.data) THEN new.data ELSE '{}' END AS j) d WHERE id=new.id; DELETE FROM quorate_labels WHERE execution_id=new.id AND name IN ('.parent','.error'); INSERT INTO quorate_labels(execution_id,name,value) SELECT e.id,n.name,json_extract(e.quorate_summary,n.path) FROM executions e,(SELECT '.parent' AS name,'$[2]' AS path UNION ALL SELECT '.error','$[3]') n WHERE e.id=new.id AND coalesce(json_extract(e.quorate_summary,n.path),'')<>''; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
