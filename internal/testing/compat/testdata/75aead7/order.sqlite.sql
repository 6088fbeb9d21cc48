-- Written at 2027-01-01T10:18:36Z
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
('paying','order',1,'01a2d0c22c4973e2c4cb47c0c48442ff','',1798798715977480,1798798715977480,'RUNNING',1,'','{"id":"paying","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798715.9772587}'),
('open','order',1,'01a2d0c22c496ca3cf15557735923aa0','',1798798715977548,1798798715977548,'RUNNING',1,'','{"id":"open","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798715.9775188}'),
('unmailed','order',2,'01a2d0c22c672a57da1739d135f6f9f7','01a2d0c22c495140830fe84f68024879',1798798715977584,1798798716007375,'DONE',2,'["paid","",""]','{"id":"unmailed","definition_id":"order","definition_fqn":null,"root_path":"","status":"DONE","outcome":"paid","error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com","paid":"2027-01-01T10:18:35.835761393Z"},"processed_events":0,"version":2,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798715.9775622,"finished_at":1798798716.0073462}'),
('overdue','order',1,'01a2d0c22e13424bda57569c25b28d68','',1798798716435303,1798798716435303,'RUNNING',1,'','{"id":"overdue","definition_id":"order","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":null,"history":{},"context":{"item":"teapot","to":"ann@example.com"},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798716.3864312}');

INSERT INTO quorate_inbox VALUES
(5,'order','paying',494660523799,4952398715978,'expire','{"id":"6e9730ced2921bf9ad8181e872674819","kind":"timer:expire","created_time":"2027-01-01T10:18:35.977411194Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(6,'order','open',494660523785,4952398715978,'expire','{"id":"c68c5106beec9c6c21a61f1e64322628","kind":"timer:expire","created_time":"2027-01-01T10:18:35.977534297Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(8,'publisher:mail','unmailed',1029580924944,0,NULL,'{"id":"ca9c49abfffeccfa939f0546bc463a43","kind":"mail","created_time":"2027-01-01T10:18:36.007316919Z","received_time":null,"data":{"Order":"unmailed","To":"ann@example.com"}}',2,1798798716595,0,'the mail server is down',0,0,0,0,0,'',300,'the mail server is down',0),
(10,'order','overdue',494660523787,1798798776436,'expire','{"id":"42fc3d8f03e19b77116449d9f64b7ca2","kind":"timer:expire","created_time":"2027-01-01T10:18:36.435219146Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(11,'order','paying',494660523799,0,NULL,'{"id":"01a2d0c22ed2e9cf2113adc3f64a0a99","kind":"paid","created_time":"2027-01-01T10:18:36.626806377Z","received_time":null,"data":{"At":"2027-01-01T10:18:36.626800177Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(12,'order','accepted',494660523776,0,NULL,'{"id":"01a2d0c22edbb6e31005ab72409a6e20","kind":"placed","created_time":"2027-01-01T10:18:36.635704284Z","received_time":null,"data":{"item":"teapot","to":"ann@example.com"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(13,'order','accepted',494660523776,0,NULL,'{"id":"01a2d0c22edd5d96ae08d6a1d9ec6dda","kind":"paid","created_time":"2027-01-01T10:18:36.637630349Z","received_time":null,"data":{"At":"2027-01-01T10:18:36.637624852Z"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,6,0,0),
('~fleet/order/39','','v2.LINNULQUYL7YDHPUV3JLG2ZWVE/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/61','','v2.FQOZ2QY25P4N5HEIQRSUFIB6R5/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/19','','v2.433Q5ONKNKEV2DUPLAG53UPDES/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/29','','v2.JBX6Y3YFD7YRLYYJZ542DD5JDH/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/20','','v2.34OUTRHCJUR4LLRO2HIHBDCGYJ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/56','','v2.L3EELQAN4TMNZKZNNN5DCKLCIB/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/52','','v2.T7N25S2S6YA3A6ED3BF275TBX2/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/1','','v2.CDOWFUKUS6XSH2BXCEW5P3U3GW/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/11','','v2.MSAXDX222FBW6BFDIG4GYXEOUM/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/22','','v2.E7DJE2SJKBDEX5OIMDWCGH2CAP/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/23','','v2.RF5LJJ7WRFUZCOY7SIH6TEWXOQ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/28','','v2.B2BQRBPCQSATSSIVZDMTEVEM4B/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/3','','v2.KBCEQBILKNDN52W57JZEDUCFRT/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/32','','v2.D42Z545C5T77IYZC4YZ3DIUF7I/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/33','','v2.DMWDB2YAWJMEIOVN4UFXVAQXOI/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/41','','v2.PKVHK7ZOX6Q7UHJBOKYILU45CQ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/46','','v2.QQT3M3T4YUKWMHE3GGWZYJYLEC/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/47','','v2.4XHU2VICNT5QQXNZKQPDFV6PME/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/54','','v2.APEZRAGUKDAAS35S3DE5L3VEEC/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/63','','v2.ZXO7OVN6AJM2O6J3TFDNX42QDW/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/7','','v2.4SLQL52L3ZLKY2ND5UW27Q4L7O/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/0','','v2.NV37WZBGW5FJBQVAMDRO5C5XR4/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/1','','v2.2YETTOQQJAUUQYIOBKSWBXM6C4/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/10','','v2.I5WETYCAQNKZFWOV7SDAP5CPAL/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/11','','v2.UM3W7CCJPIDXC2B4MJIUIDJKF6/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/12','','v2.TMX4EZDO5GW745XWXCL6RDMXGG/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/13','','v2.BTNL6P7XKLPRBQ26IC3HLM6B3J/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/14','','v2.DSE4GUKDWEZ3KVPX23D73N5MLU/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/15','','v2.LGSLQV4YFSFSNTG6JKR6TQZEDI/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/16','','v2.HJYYQSHG5W73PAHSWSFPFWSNDJ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/17','','v2.VNAAZLHGRZI3YIJSDES5IX734Y/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/18','','v2.JC4SGWZYWSGGT6S32626LTG7FZ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/19','','v2.7333E3D3G64XNILM45FGO652WT/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/20','','v2.QQZ4J7HEQL4PMBOYKZ2PNQEEFR/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/21','','v2.UM4KWUMRHKFZ72F5NX54IIUZXY/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/23','','v2.AUY5NASVCUKE4OPPBKE5P65KD3/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/24','','v2.XG4CBAWL3L2UMB6QF5VC4EMZBK/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/25','','v2.WNP7HH4DP3GF6LYBOHUQW4MHHY/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/26','','v2.UQQJU6NCBW74VMIODLDTRC4YMX/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/27','','v2.6LOJ3HNHBO6ODWOGDM4HLW6K4T/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/28','','v2.C7LS4RY2KWLRU7OQ2CVZTQKOC2/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/29','','v2.Y23ZQB2OW2C7D47JDTJ2SMTUEX/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/3','','v2.7WIW24CGCHQ7IW76BERRQBCQF5/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/30','','v2.XWK4OY2HQMJLQA64GGQDEDBZ3H/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/31','','v2.7DHBAZ5SAKYVUY4SBGCXXYSYPE/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/32','','v2.A7TDLU5X2J3OSGF3FCJPD63LNR/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/33','','v2.ZNFHZSZM2GBKLPEAY6V2UKBH6E/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/34','','v2.CRN3XCQK6VNBOICQ7K6WM3VMNF/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/35','','v2.6MGKCY3CQBZPSEDRPI52UO65BH/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/36','','v2.XDQFDDYYYBIFZ3ZJX4YLGR7G6L/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/37','','v2.LXYNK3BXN2224VF6LQ5POHEGYP/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/38','','v2.DN3NZXGXHYLN6TQJRCQV4KWELP/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/39','','v2.CFJ4ZV723LLJCY3ARNC75NBBHL/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/40','','v2.IQBAWMDPO6Q4JMTN7OKYRRWS4B/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/42','','v2.WA4RGIL76IBDYYMPGIYFXO2XNF/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/43','','v2.C3PGRFLXQ6UHVY4MBWA7HVVAYS/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/45','','v2.TVMRWX3NWEQCIWUI5GHB3JVXE3/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/46','','v2.4M6EPHT6B6CRSEYGV5VHKCW2IF/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/47','','v2.GOOWB5Q2GSOJDMWOEPZALJAIOG/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/48','','v2.YIMVOVLOVVT2YQX5WTGM4ML6WV/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/49','','v2.AL5X7KSZ4AKVAG4PKNQZLBX5JT/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/5','','v2.KREWTBMC4TGDLKG44QWHGW7W7T/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/50','','v2.KGBA2JPEFAS2PJR6FTKFEMHWA6/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/51','','v2.ZWEYI7LFKEVGZAXEQ7OKODSP73/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/52','','v2.DYNPUCXQWTIYGVGFA7EHDZWDNE/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/53','','v2.WCHCWSJE4WTX7EZFJGXHB4O5HI/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/54','','v2.V5M6NKUBZAZ5CJ4JW5ZS45QSNO/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/55','','v2.75HJ3NYLXVL7YR5DNQE3WTLTC6/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/56','','v2.W6KOFGIM5OM4TA25JXYPICSK5D/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/58','','v2.OLFHHSFZZUMQSDMCZIPISMGNPM/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/59','','v2.4LTGMC7EEOWRQROTZD7RCFUJ6I/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/6','','v2.KWNEDYRREDZ5WV5WFCYPDJEPY4/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/61','','v2.Y46ICCVVD4EWCFNEPDNN2CTXR3/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/62','','v2.EFVEHXOISYAPVOG2NMCAANDSC7/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/63','','v2.JALBF6MJWCNGGQTC67VYI7WSUS/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/7','','v2.MCCX747ARS2TNMV2JGJZNELU7Z/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/8','','v2.B3CPU2ECZPKUDIAX6L77BLID7W/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/9','','v2.PDRC6PK23WCCGOQTL4NO7BGRPJ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/0','','v2.X5NQLBDJVFQB3YADYXKBG4ATYS/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/10','','v2.G55XKHWSG7E7L2EXZFBOK2JPSD/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/12','','v2.KYW3M6UG6LJ2PYWN2QLYDUJU54/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/13','','v2.HBQKQG45GTWYO2SFFU3ZQDHJXI/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/14','','v2.F55PQAQK4Z5QY54GAXIGJ4XVN5/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/15','','v2.HV7SWMYUCH52SN4ZQ7WARUIVCA/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/16','','v2.4GWLWZMZHTUUCHI4HH7M2H2R3O/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/17','','v2.XGHAWED4Q6CUGDLS7EJJCPI5UP/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/18','','v2.QNAOHBRNQP6L7DEORYKSV4KTW6/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/2','','v2.3TMSAGSVUQJAKPRV5P6NI3NH4K/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/21','','v2.7TO5G7SXJU6K6Q7WFRLY5OJVHD/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/24','','v2.HIZLCDDRX2C4V2LWOIRASYPKKQ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/25','','v2.QWIQJOLABI4HF2KT3EBSWZQY55/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/26','','v2.6FK5PGC7BAFGWBXPIGX3G2FSMF/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/27','','v2.LMSQC6QO3A3U74IICNHQR3A4KJ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/30','','v2.MGM4AINSXR6HUX4GOL3HW5SEQE/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/31','','v2.IDFMSBDE64XJFZMBXJ76ONFACJ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/34','','v2.6KP3BHG3IZNLXTET45WHHDTBFV/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/35','','v2.77YZF5XTUZIYR5GEGS2F6KRGFR/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/36','','v2.7JUGD7UZYWMKBKT3NOW3I6WANA/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/37','','v2.AQWLAJNITFOAMT2WVL4ZNTKHVN/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/38','','v2.EXJLVZLED5IRESBDWCUWMTDHFV/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/4','','v2.4QZUWGP6IC5QSKS4CCDWLBFBNV/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/40','','v2.VAYPUYSW35NN7DSLCJTENUVPZ3/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/42','','v2.RHY55YTBMX5WLPKRMVRLJDTCOE/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/43','','v2.CLYXGHZ3UFPQYLXT7QTG6PZ4J7/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/44','','v2.G2FYOX4Z7PQBMNXF2RDXN4ZPVJ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/45','','v2.SXKENTYG5RZ4KBHZGUIN7FRXBL/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/48','','v2.244BLCPFFSDO2ZEBMLFUMJD4HJ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/49','','v2.QZCBCWOJK7WWH6E75WNXGBZM3T/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/5','','v2.O26TUGFRIV53LG2ZI2W2RMMTRY/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/50','','v2.O7CXMS3BTGLCVVTXZ3SNVJUPHZ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/51','','v2.SBT3G3PUXJCHPNFO66V3BSDD4I/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/53','','v2.EDICYC34T4NM7C63RCFPNASG3Y/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/55','','v2.UGBGKXENNQ7SS3JZFCUEQLHRDI/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/57','','v2.QQOUQTWPASKPLWO46TLAZRUMMB/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/58','','v2.SRVTGIEMDEN3IWKP2I5VVUWHX4/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/59','','v2.JK6STCEUA4MCYKPTWAO5OEMAPI/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/6','','v2.SXIITGPT4VP77HQIKXSCSLXCDY/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/60','','v2.SFLRRU35EG65JWE47LU2ISWEZR/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/62','','v2.VLAYY6USCLLOC6Q2JICKP5XE47/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/8','','v2.6JL57RFF2W7JQRWWIL25MD24XQ/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/order/9','','v2.ELW2BWWP2CEYQIWDXGF5J6XKH5/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/2','','v2.YVULVZRDLTPVTVCC32FAV5R7X3/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/22','','v2.RXC3KLCJMODEAUG3L4WNKA76PE/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/4','','v2.C72XLQQKDQZBGHZYTGIUGYZQ57/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/41','','v2.BQTILEOP4ZWAFUJDDD5TKTF5MR/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/44','','v2.QRZBESPZGOMMJVXVL2HVDMOC4H/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/57','','v2.RUQKB5ODAUNPTUKAUE2Q2LVPXE/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0),
('~fleet/publisher:mail/60','','v2.B343HYQN45G7YKVU46T264PNXU/v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,4,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/order','','',1,0,0,0,0),
('~fleet/publisher:mail','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','x','v2.7IY5TVFPE3NEPBQAXXKS2PZPMB+a-7-8-2vct0lkp7moe7~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798731071470,0),
('~fleet/order','x','v2.DAID5QKFBTM2VSHV6CWRQ765IW+a-7-8-2vct0lkp7moe7~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798731059737,0),
('~fleet/publisher:mail','x','v2.LPAPUIMBNSU4QMM5PL3GPVW2OH+a-7-8-2vct0lkp7moe7~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798731059737,0),
('~','x','v2.FVCFYKBXNHXC5VKXOUWBJ3Q5BT+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798731517073,0),
('~fleet/publisher:mail','x','v2.5V67V75DU4WQLQCE7UPKLJUPW7+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798731505413,0),
('~fleet/order','x','v2.PBUKGIDC45VMYED5BMVZ6OKJ3S+a-7-8-1t6d35wpzrrm1~vm:23763@5e6dff799f8da512-c7be9d5eb7d3.23763.249999',2,15000000,1798798731471561,0);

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

CREATE TRIGGER quorate_inbox_stamped AFTER INSERT ON quorate_inbox WHEN (new.slot<0 AND new.due<>1) BEGIN UPDATE quorate_inbox SET arrived=CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) WHERE seq=new.seq; END;

CREATE INDEX quorate_cache_until ON quorate_cache (until);

CREATE INDEX quorate_cache_tags_key ON quorate_cache_tags (space, key);

CREATE INDEX quorate_cache_tags_until ON quorate_cache_tags (until);

CREATE INDEX quorate_limits_tat ON quorate_limits (tat);
