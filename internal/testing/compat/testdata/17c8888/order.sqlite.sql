-- Written at 2026-12-25T03:26:58Z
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
('open','order',1,'01a2ab3ccdd65a0b9483153a82ae9f4b','',1798169218518107,1798169218518107,'RUNNING',1,'','{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798169218.5180585}'),
('paying','order',1,'01a2ab3ccdd6496442a4dd969e567de0','',1798169218518977,1798169218518977,'RUNNING',1,'','{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798169218.518944}'),
('unmailed','order',2,'01a2ab3ccdd74aca7b2a5fd109c0e417','01a2ab3ccdd73b511bcfe9537e4ca5f4',1798169218519254,1798169218519550,'DONE',2,'["paid","",""]','{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2026-12-25T03:26:58.481955495Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798169218.5192285,"finished_at":1798169218.5195434}'),
('overdue','order',1,'01a2ab3cce378d8a56c53c194568cfbb','',1798169218615964,1798169218615964,'RUNNING',1,'','{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798169218.615903}');

INSERT INTO quorate_inbox VALUES
(5,'order','open',494660523785,4951769218519,'expire','{"id":"b0c1eeeda8a7b2cbed6daa70ececdd9c","kind":"timer:expire","created_time":"2026-12-25T03:26:58.51809488Z","received_time":null,"data":{}}',0,0,0,NULL),
(6,'order','paying',494660523799,4951769218519,'expire','{"id":"7665be3af1359b315abf460cacd59fc0","kind":"timer:expire","created_time":"2026-12-25T03:26:58.518968545Z","received_time":null,"data":{}}',0,0,0,NULL),
(8,'publisher:mail','unmailed',1029580924944,0,NULL,'{"id":"3917e9516a5b9f03624d144efee94c50","kind":"mail","created_time":"2026-12-25T03:26:58.519492396Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}',2,1798169218751,0,'the mail server is down'),
(10,'order','overdue',494660523787,1798169278616,'expire','{"id":"867218aae2bc478e508733f63680d464","kind":"timer:expire","created_time":"2026-12-25T03:26:58.615936478Z","received_time":null,"data":{}}',0,0,0,NULL),
(11,'order','paying',494660523799,0,NULL,'{"id":"01a2ab3cce53ae4a0868d7167188fa4f","kind":"paid","created_time":"2026-12-25T03:26:58.643247499Z","received_time":null,"data":{"At":"2026-12-25T03:26:58.64324257Z"}}',0,0,0,NULL),
(12,'order','accepted',494660523776,0,NULL,'{"id":"01a2ab3cce55327a5f838908a3f69e02","kind":"placed","created_time":"2026-12-25T03:26:58.645909271Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}',0,0,0,NULL),
(13,'order','accepted',494660523776,0,NULL,'{"id":"01a2ab3cce566bb5dbcf6ac7302eac9c","kind":"paid","created_time":"2026-12-25T03:26:58.646040306Z","received_time":null,"data":{"At":"2026-12-25T03:26:58.646039315Z"}}',0,0,0,NULL);

INSERT INTO quorate_migrations VALUES
('coordination',1);

INSERT INTO quorate_locks VALUES
('~fleet/publisher:mail/55','','4BSS3FN6PROI4I5ZNZOT73S4EV@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/50','','7TOXZEFQANZRZKOXVUL3QEHFJN@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/0','','A2DL5IQQ5WJSPMTYC7ELHIBTAL@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/10','','6F56ULXPNDQYDG3REB2VBOZBM5@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/12','','PUJKKZVNRPCZRX7DNHTVSAITDR@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/14','','HYWSFI4XDQVQFPAA4IEOLPBS7E@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/16','','25ZUIBME5W4LFZDW5R45JSLJDT@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/18','','XULBKJM7DTUU5C55F5HM4UXXC7@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/2','','SP4YAGTSA4KJTPPADA2FQYKQP7@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/20','','ZZXVJODLPA7UIETJX27R7MKD7D@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/21','','T3CCBCXVLVPQQGDOWEEGVLUHOY@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/22','','5F2CYSQ2UPYVGTOTNLHWGNJWNU@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/23','','QQSJ3POSC6NMTVY67TBNL5AZOB@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/25','','VCG42MULXWELO7GSJYWDJYSYEU@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/27','','TTTSAM6KJYQ2VPGVI4W42525BW@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/29','','SSMVJA4SMWSZR2OUTJ523S74MG@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/31','','IEPYKXCIJGPRMXJWVGKMNYMU5L@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/32','','XU2RDNKOSLMOHX2YV4Q7RTKQWJ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/36','','MNTJUL5LIJXR2BTG35IBNTKKV2@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/38','','DEPVMREDXMXHPPAEP6HTUYMJYW@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/39','','YA4QYU65BDTH7WRZESMNG7HXL2@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/40','','KXGWAJ6B72ABTZOIIMIIVCC5FL@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/41','','L2BFUHRZCE7Q4XPXR5GAIBW3YN@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/42','','R7626S5XZ34MJ6SCG52Z6TN4BV@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/46','','O3PFXGLIIYLMAQUPKM4TM4TACI@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/49','','AJQRU2R4IRXZHKQMA5S55LTOCN@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/53','','XSCTNO6L46KALBIHTI5L3FSDCA@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/54','','B5W3TR6NFXSCQE6VO6RGSG4NHF@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/56','','RNZAIVFYAQMJMSESGT3JLGYGDB@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/58','','WGHZSYEZQCCCDDL2S6WREXMGJO@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/6','','5SFVZTVPDXPXXICSQZ7NFNFHY3@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/7','','I5QLWIDCL7S7LB5FPOK5NVK3TD@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/8','','PGEFKPVYTGTPH7VT7DONJBXSJZ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/3','','KHMRMVD3MPBZXHPROJYKO5WRXG@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/30','','5M5NL3PB67KKKPDWX62VMQCNF5@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/33','','I6PXPUW2ZOIYIARSGEZ76RCB5T@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/44','','6LQUE3DJICS737WNJYUEBK2E2N@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/45','','3VVC4NHNCZNCRI3COCSKQCSJUT@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/48','','CGCMDZQPBTAHRFOFCZYNBLAAK2@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/10','','L2G3VA477J26P7SYHYDXG7D234@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/14','','Y5WB2BB2PBWMQS33JKT3FJN5HK@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/15','','52NK6PFEQM2Q37UIQFWJCTRTEB@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/32','','EKGJ5OQKEHJIGWIUI5P2NJU4TJ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/36','','32V42RZKLYML7DYVBKOK6V6JXR@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/38','','Z6DLMX5WAHWX6OK22VYHAZ6E2R@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/52','','GJ4DRYK37R5EYVIFBXWWMBD55Q@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/53','','NFHLMNEY3IUJTDL7HGUUVVLJ4E@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/58','','3AS5BRUT3ZQREGWXPLSSMYEH2L@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/62','','I2MOBHGWRSFL2OVU2PZYZS2OEO@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/1','','HJCR5WHXI4CRMZAPLEDLA3V6X2@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/11','','GU6XR2J7NDRLZSSYZJYIW6QWOZ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/13','','ZLWVPVXI7BE6O7COSQ5E2FIBEO@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/15','','VJ3XOWCERZ4TLQQ2PVMRV7D3NF@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/17','','NTPQNUVKYFWNKYOLBAOLGMHRXZ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/19','','AJCYHTYPGQVVPUYH7XODYR2W6W@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/24','','2L3TLBQBOAIP3NAA2UXBYMLVG3@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/26','','QDJHVR57KEKJT5HVXNNBQ3ONBO@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/28','','5JD2QHFOIVTOGFQBAYBI6VUICH@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/34','','CGXD53TJ5PNXWMNSIUFCKKTI4J@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/35','','2LNLAPA6P2KZPYWRCKWX52SRFD@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/37','','AHTKAVQBB3AEXTB2M4EGMZXFUV@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/4','','EWDUYMTU7EJPNLLAQYNL5FYD3B@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/43','','JCY22NRWSTHUQ5SQUBYM7OLL6D@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/47','','EYV7GRDQ7WW36OBM7CCYJYDAWR@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/5','','JKOZEGJTGLLUOQAGATWJYNPZPU@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/50','','CE6B3C464RMAXZ6KUAQ5LLQ2L4@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/51','','UFKFUSZVXXKQN5TOUF7ABHIMQA@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/52','','ZS6E4LHXC35UN43JEDSJCX3LFU@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/57','','2Y7NSQF3WFR2MVGHDWRMG73JSB@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/59','','EGYW63WPFXQY4X52TZYTOQCVOY@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/60','','PJHCYTJVGP4ZDNBXWHBZFS3D6U@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/61','','3ILCZMRCNO2ULZZTQAKT3WMLX3@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/62','','K2VP3OEKPXKT5JCLCZIPZFTMKL@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/63','','2TFQARQMU7LO6HRN55THGZ3JED@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/publisher:mail/9','','GZT2TCEQOA5NIGJJTHWK7FXW4N@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/2','','MRMGYOMP5ZJJEAHIOZD5CTIK4V@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/39','','HXKYO6ULK3AF6LOEYL4BWSHEIN@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/55','','5SXA33SVCO753JDTTIW6JV2YV7@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/41','','JGJJRLWYXXIU7LDGAYF7AKQ2RK@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/34','','KLDDRPK4YT5UANIP5RURDNHWOL@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/1','','VS6SMMW7D5TI4RXEASOABRGE4L@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/37','','ZQNNJG7X4DYIRZHUPXGQLAPAO5@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/24','','JSE6JOGYPGYAPE6IADUA3FI4IX@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/47','','V4USEBADEATSI47SFJ4B3FDBZC@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/35','','3HCG6JQ4LX3ZPNIA5OYONW6PSR@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/5','','6DNBXVK4ZDJA7VVEUDLL73OXXF@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/18','','TD5PWZL2WYLEOWICHU62ZXBBN6@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/42','','4UVQZH7YFWU2354PSPZGUNJQLH@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/6','','ZJKULNVG2ZGARO2UIZAGVRKMWT@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/7','','NLUBRDUDLTIPIYDVKH5D65ZDTD@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/0','','LIDMXKRE6XUZRVS772G55UALIF@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/23','','WK6MZ6J7ODEXULETEGDY742Q3Q@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/29','','XI6A2NM2WHE7F6AP33SHO3GTVN@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/27','','5NIAFACYBOXF3XG6SSUP4APHN6@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/59','','AMMD7ML4Q4SE6G5V5FMM6G7CPA@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/11','','YSQCWAOV7QXLTPDJYVNOA4R7NO@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/12','','N72WWADTECDJQISNIUTPQCKZ34@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/13','','S3STKX54W3L7MFK732AFFMXZKM@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/16','','DZMUTEU2FQHGO5TX73MPWBUGRP@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/17','','2EAGEQQLVZWA4QJMPSB44OCDED@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/19','','E7D37GXS2BUDCAL3XFTMLUOYX2@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/20','','HB7BVRRN3XDVLT722FHZQHZZNQ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/21','','JKTX5PLVEDQUKVGFNM66FEA2OZ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/22','','E4DDLWFXGY25ROBGEXD2BTJFPZ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/25','','IHDI2W5J6HNVW2AX5GUHAO25YU@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/26','','R57FR23RJHMZ5EX2BX62VBLAL5@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/28','','HILALKM73OSVJ2IFP2ZJCAHFYL@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/3','','6XEOKFOSSLRCB6RBJPJG7GDP3I@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/30','','XJMBOZUO33RY7V3T3PTVJUEK2Q@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/31','','FKUM53RZNOWDTIGT5MDTCGKBOB@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/33','','P57KFQNSNQYIPPJUBFJWHN65RM@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/4','','TEMUTC2EGORT3HBDEVARNVAA5B@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/40','','H2MDK2AFOZAPJ6SGAWUI5VLHAT@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/43','','HY26YLV7VFC5AS2HDHNLGRTYK5@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/44','','LKPVXK6KTIBSDDARMIL6RWPPZK@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/45','','23N4HM2LJLHEXYXNG4YVJHHZPJ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/46','','4WPE7FTKCD5A36KTREJUK7KCCP@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/48','','64F232UB4IVZV2I5TPJWPW5DNZ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/49','','GSNVZICXQ3AXTY7DP3Y6F5AAOV@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/51','','7PS7SPUL2WDLOALV6O2MP7ORVO@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/54','','MB3FFCEXQYJ3WWCHXCBIKCGQJJ@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/56','','YVIX4BZLLPPEQR24OAWICAG6AC@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/57','','ICC534ZS7MDPI4ODEJNFJINPFW@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/60','','CFICHLAVDARNKR3OD6AHVDSSY4@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/61','','H2G56O6MVUODCPIIWJ6T6PQVFL@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/63','','VIIEWRO7AMGWL2CXXHDTEAK54C@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/8','','G74ZT7UFIJZTHJG5PVBJGKH4VF@a9c89cfc5657b546.22707.610077',2,4,15000000,0),
('~fleet/order/9','','2VFLD7X5ZMOBPQRUJSZQDGJYCP@a9c89cfc5657b546.22707.610077',2,4,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~fleet/publisher:mail','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~fleet/publisher:mail','x','SQTXZGBLE4KHOUAH5GNZ356BQS@a9c89cfc5657b546.22707.610077',2,15000000,1798169233544796,0),
('~fleet/order','x','L6XR43EE3IQYT3YGK3M5VKVFTC@a9c89cfc5657b546.22707.610077',2,15000000,1798169233541344,0),
('~fleet/order','x','P44ZCOSUOGQXL22BN266JC34UQ@a9c89cfc5657b546.22707.610077',2,15000000,1798169233630555,0),
('~fleet/publisher:mail','x','3EMVZNWWVOJI2H6KE6Q43RIDZU@a9c89cfc5657b546.22707.610077',2,15000000,1798169233626782,0);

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
