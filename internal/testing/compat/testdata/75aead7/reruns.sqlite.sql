-- Written at 2027-01-01T10:22:41Z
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
('review:order-1','review',3,'01a2d0c5ea8cacd546ca7917f557bb04','01a2d0c5ea82b454296772c8daaa5986',1798798961277755,1798798961277755,'RUNNING',3,'["","/go%20on;is=receiving;since=1798798961;v=3",""]','{"id":"review:order-1","definition_id":"review","definition_fqn":null,"root_path":"","status":"RUNNING","outcome":null,"error":null,"active_path":"/go%20on;is=receiving;since=1798798961;v=3","history":{"quorate_workflow":{"start":"01a2d0c5ea44340b5d7e0164a4fdcd2f","entries":6,"wake":4952398961291486,"mail":"none","build":"1y4okvw.1","build_from":3,"order_from":3},"run_version":1,"quorate_journal":{"0":{"name":"","kind":"input","state":"done","began":1798798961277628,"ended":1798798961277629,"value":""},"1":{"name":"#version","kind":"change","state":"done","value":true},"2":{"name":"#fence","kind":"undo","state":"done"},"3":{"name":"open","kind":"step","state":"done","began":1798798961277684,"ended":1798798961282122,"clock":1798798961282151,"attempts":1,"value":true},"4":{"name":"record","kind":"step","state":"done","began":1798798961282184,"ended":1798798961291434,"attempts":1,"value":"2027-01-01T10:22:41.282151Z"},"5":{"name":"go on","kind":"receive","state":"waiting","began":1798798961291483,"due":4952398961291486}}},"context":{},"processed_events":0,"version":3,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798961.2775137}'),
('acme/01a2d0c5ea9bc555744a3a391bfed90a','letter',1,'01a2d0c5ea9c185e81198b147dc2d3f5','',1798798961308622,1798798961308622,'DONE',1,'["done","",""]','{"id":"acme/01a2d0c5ea9bc555744a3a391bfed90a","definition_id":"letter","definition_fqn":null,"root_path":"","status":"DONE","outcome":"done","error":null,"active_path":null,"history":{"quorate_prefix":"acme/","quorate_reusable":true,"quorate_job":{"attempts":1,"sent":1798798961307,"began":1798798961308,"took":34,"by":"vm:25202","input":{"$value":"invoice"}}},"context":{"$value":""},"processed_events":0,"version":1,"priority":0,"parent_id":null,"child_id":null,"deferred":[],"children":{},"invoke_seq":{},"created_at":1798798961.3084977,"finished_at":1798798961.3085582}');

INSERT INTO trace VALUES
('quorate/fleet',0,'{"at":"2027-01-01T10:22:41.443002176Z","who":"root@vm","via":"CLI","action":"rerun","target":"jobs, state \"done\"","executions":["acme/01a2d0c5ea9bc555744a3a391bfed90a"],"changed":1}','248f3e02d9ce07b14741a71d6c695a24');

INSERT INTO quorate_inbox VALUES
(2,'review','review:order-1',147496034609,4952398961292,'workflow','{"id":"b2833ae2ac9f7377258867f9f3b036e0","kind":"timer:workflow","created_time":"2027-01-01T10:22:41.292000984Z","received_time":null,"data":{}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(4,'letter','acme/01a2d0c5ea9bcc2ccf477c018dd3654a',40344771854,0,NULL,'{"id":"01a2d0c5eb1d20eba2615a8b6fe2adc4","kind":"start","created_time":"2027-01-01T10:22:41.438101297Z","received_time":null,"data":{"$value":"invoice"},"meta":{"quorate_rerun_of":"01a2d0c5ea9bcc2ccf477c018dd3654a","quorate_prefix":"acme/"}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0),
(5,'letter','letter:order-1',40344771853,0,NULL,'{"id":"01a2d0c5eb4f780faf61b4143bed8820","kind":"start","created_time":"2027-01-01T10:22:41.48714507Z","received_time":null,"data":{"$value":"reminder"},"meta":{"quorate_for":true}}',0,0,0,NULL,0,0,0,0,0,NULL,0,NULL,0);

INSERT INTO quorate_sent VALUES
('~00016655/079bf81d034faa4362a6ce59eb163213'),
('~00016656/079bf81d034faa4362a6ce59eb163213'),
('~00016656/@851c8915f1e5fbeea0829d86/079bf81d034faa4362a6ce59eb163213');

INSERT INTO quorate_migrations VALUES
('coordination',3);

INSERT INTO quorate_locks VALUES
('~','','',0,3,0,0),
('~fleet/letter/63','','v2.SXUWY5VP6F5JHQSNTL4DL3I464/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/50','','v2.MYCX6OIVWZRF43OM6N2EAQTTDA/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/27','','v2.YW2LAHYQ2RODW7O42DVFUSYMIC/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/17','','v2.VXB4LCBFMIEJP5SD5Q6QSR2SOL/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/60','','v2.F2SM2VOLBUVGRS7G2RSRU675LI/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/11','','v2.ZKXL7MJ6YXCAJK3NEX4GTFPSO7/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/12','','v2.WIWUXKSVXV5JKZKLNZYLRM5E5G/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/26','','v2.ZZY6XLVNPOCSNTRWSTXHFVM3CY/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/30','','v2.JF3H5AVBT2N2VAJQMWV5B72KRE/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/39','','v2.TRAMCXEOPH5CPDXFEYGZIZRYTX/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/42','','v2.IEBLXIOLFOF2QGUOADPDPM62M6/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/45','','v2.AF7RFB346RKV6ZFGBFZJVYO2C6/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/54','','v2.PXM4OIWKUVHRNIC4NJWYC4F3RM/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/59','','v2.46MKEYILEEYKHSJ7GFV76LMX3Y/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/12','','v2.HBGTXSHWAL2YCAFFQJ32Z5TOZV/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/13','','v2.ZCGYH44NLSWLWEV5557K4AMOFJ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/2','','v2.VVWCF56RVT23GDP47XLJ762W3D/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/21','','v2.I63Z6SGZY53AG5NYYK4DYEF7G7/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/23','','v2.53HG2M2U5YHC7MHQ4JWNQNUF24/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/24','','v2.DQJYC5EQ5ZKLTUJLC4M6VASNU5/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/25','','v2.QBEWCMUBMCYG2RSYDEBYFGA42S/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/28','','v2.SJWCIFHTC47YJT4RHOTNDHRPPI/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/3','','v2.I6XSWGNOTCT23MPAE3VPCD5T7K/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/32','','v2.6IYBYVOLEI7X2EAKJTWO3W676Y/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/33','','v2.JNMTPEFCA3LG2KRJFQ2NHI3GML/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/36','','v2.DYPAQVKPIGMQ45GBJPCDLKYBDY/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/37','','v2.6VHXJ4VXOTYLBZ2IUQOPBBA73N/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/42','','v2.TKR4RL23ORRH7NJ7HLMSO2NJS6/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/44','','v2.NRZ44I7V3QMDZYKE7PJHIMBL4O/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/46','','v2.JVCGEZ64RDKTTU3UCZFIGKL4HA/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/49','','v2.JTY7VJDA6NJ6PMWGH3MVTNEIEN/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/50','','v2.EKMJIREWFJILSGC2B3QQJ5DCJE/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/52','','v2.43MX4FOFYD725ZBTYHD75VW3QG/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/53','','v2.UQBFRSFRYWDKDTKYAUQUJK6BUD/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/54','','v2.EOLRSWMHAETR4QQ6GQPXSBGAZR/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/56','','v2.O7TSVC5SDJN4J7MJ4IEE2DAGP7/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/57','','v2.PUQX7LMNGBPBX4DDW4BSTB7ODK/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/58','','v2.SNR6KQKQU5TBLIQ6AQDPEPSPWL/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/6','','v2.LAMMKEKCNYEUFJNKHK2H2ITZFC/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/61','','v2.2OMHZV4A5CAFTN5ESROI7Z2AOB/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/62','','v2.WHKCN4ST6HGII7T5NKHAGIPWR3/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/63','','v2.E4SBAHHGZXVWIP6545NNYPQ7CJ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/7','','v2.WY47WVIEMRIRMGYLAKLEPEQYQW/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/9','','v2.7UMSHV5ZNULUYA3WOPIH5AVXGW/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/10','','v2.KSJEZL357RNC5K4374JTBEL45Q/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/19','','v2.HPGQF5WZRLIWLH4T3YCQQSVYFJ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/20','','v2.F5LRN62EAROGTZ5ZUKUYS4GSMC/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/21','','v2.AKDQGQ6QW72Y7HG6EYKHEXRAX2/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/40','','v2.7ZWMY5RY7KDH25ICIYDK2ZAZQL/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/48','','v2.J5IPX4RI2L7U34PNL7CFBEUD3Z/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/56','','v2.RXOLQQRPRFTFAFDIACNFTJAYIO/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/57','','v2.LOZLNPZUGVDPOZJNAOP5IIP3PG/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/7','','v2.66KPXBGQY6ZBWJ56C6DLTXHJNC/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/62','','v2.TIVGOBBLQM46QLRVU5NWPNULKK/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/29','','v2.ECSJT4MKHS4QAI2OA62HEJ563C/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/32','','v2.RBJWIUPBVA7277MVVCMPGFHEBX/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/22','','v2.R3GGQUOD6TXA6K3FWYKJCSVGRG/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/34','','v2.7FXVSY5LCDSBVIK3CJZL64EL4S/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/49','','v2.J3ET35A3BFHIEKAFRU42LTJJJO/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/15','','v2.W5LAIOQLW3LENBERZBKDHYCWVY/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/46','','v2.VRF6VX5M5REWFPFTMPOK6GGC6V/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/0','','v2.E7M2BQ4E2QDOKL2LV45GDENYFJ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/1','','v2.4BBYTCJDBOK3YYAFAESLAWSTZ2/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/13','','v2.CSM2WP63MYXW7ZURL5MFI6SL44/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/14','','v2.QN5IPSK35VEETGGGMUTB7SUSEA/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/16','','v2.IR37YYFIFV7Y45BHK2SNXSMOKY/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/18','','v2.XJUAFGXQOY6SQQNLQFC7RU6GVJ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/2','','v2.C3PR3NWLABMA2FC6OR2CPHGPEO/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/23','','v2.3JE5S6VM64DTGX6FI42N57ILOR/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/24','','v2.WHMFOYNW5DKZRFGDVF5ANQJYXG/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/25','','v2.76MRPFBGIRNPECMM5DJ747AQBR/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/28','','v2.2BXWFJAJINGYWUVNHOZJM77KOA/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/3','','v2.XDIEUPSTO3WUFCBXPE2OJ6B6DP/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/31','','v2.EYUONZQKIMGAC6DVBVSD2T3B4Q/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/33','','v2.CSFEMZQTESK37OLN3A7OORK7J5/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/35','','v2.UXZAG7ZYJPUSPOU7YZATPKBRZF/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/36','','v2.3QZVG4I7VI4US244RSWSLA7J2O/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/37','','v2.M73FVE4DJPCK7PELI3GXGTHICZ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/38','','v2.RPABZTJRFDSDBE6R2WXKQXFFUA/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/4','','v2.V4HFITMRXV2XBYQXFYXGVUN2LG/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/41','','v2.JWZW4E247PISLQ74QXX4DXIDVF/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/43','','v2.BWEFBSD56D333AFF3FHZECMBTQ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/44','','v2.MKHRHWH7FWT5V7PDRLDW6Y7OQH/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/47','','v2.TBUMOYHFOVSRZCQCT5CPCE7MXT/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/5','','v2.Y2UEG7R2IV6UTBWPXYL4KWH3GH/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/51','','v2.JC6DSJEAMV3F4KJSBHLTHDNQX3/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/52','','v2.OVGSGL3MAJQSEHUDVRSZH4G6PF/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/53','','v2.DZABJMAUPVR67JLIE2ZJD6BBZ4/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/55','','v2.RA537J2WDVV6UIK5IMMJU4SQCO/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/58','','v2.NDGNV4JR2KRLDMLHSKAXEV3R5P/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/6','','v2.6CDY4PANL2O2WAKMFK5RRNWF2X/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/61','','v2.FKPGYEG3HQCXPT6F4GIVY3VDVN/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/8','','v2.ICJT6NIDNAREE3IXFMIVFT5FLE/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/letter/9','','v2.HQZIDHWXC4XGJLJ4QU46BJBD7Q/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/0','','v2.AMXXVPNWUVHR2ESNOEGB7KGQVM/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/1','','v2.MLE454PZURULGOJQYB455BG2AU/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/10','','v2.ZK7MHXCJ23V6O4GS2CD5EUXPNQ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/11','','v2.BRGFEQFU4UQBQYP6A5ZHZSH5BD/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/14','','v2.MS5O6XAJGF5RKT27R2PIMMC7Y4/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/15','','v2.GFID3DDH6D46GGCPDA24DKYOD2/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/16','','v2.F4GMYRBFRIQE22ZFFXWH7P74VT/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/17','','v2.NB7IINLCE2NWYC3YEQSTO4NNNU/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/18','','v2.UU4BXYQRDYUYJB23OCT7HUWTZA/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/19','','v2.EA7ZGFIMXX3W54XHKYUSSBBZEN/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/20','','v2.XCAW6FC4M6DR3H2O5F26NWDNYZ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/22','','v2.WXNHSEGNZCORCSQ3GHM32E7OUP/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/26','','v2.SUW5Y3LTRHFE2Y6VLVZZW3YBDB/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/27','','v2.SZZQU7NZBPEU5DZVD3NL4DR7HH/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/29','','v2.G4UPN4G26ULIDJB7ALCXQIC2VQ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/30','','v2.FJFOA2KMYFHNZTH2BKWQDH7WND/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/31','','v2.UYWDUUH435YYBMZCV27QANYWP3/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/34','','v2.BJNTKZUH6ZDSWNRJEHQ4E7EYVZ/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/35','','v2.ZZ4R5CGGCTYN4H5D5XWSIQNWHW/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/38','','v2.HCMXBA5F4UIGVRVO2ZX4FEXN46/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/39','','v2.FWV2S5W4XY5O5EFNY2GCZXDLUV/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/4','','v2.LOHWWCQDSZ3XURUCYWMJBQQSQV/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/40','','v2.4WHBSAWKBUNSCNOUK6SPMXSEFO/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/41','','v2.INKKXEYCHYQI4LQJMCUQHJFSMP/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/43','','v2.LSLKM2I6U5IF35VZOWCL7HD2M4/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/45','','v2.JRW4Q235BDPDIGKFTUU6GDMA5U/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/47','','v2.ARETO3E4CUH7DHJDODPVEBKI65/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/48','','v2.TU4CC4PLSJDCKX3WDEOL6MHETI/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/5','','v2.XG7O2ITP5JHFX7ADMUMAUPEG5A/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/51','','v2.IGISLFR2VJG3SUSLTRNMSFENS4/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/55','','v2.JWUMXWTRH4Q6BFNTDR4HWASWA6/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/59','','v2.U27XRLNHP3QKEDHB7I65O4HJ4W/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/60','','v2.RSTEPLBBC5UKBFMZMQYUUDZNRV/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0),
('~fleet/review/8','','v2.QDC57LX2JUNLMMEO75YKCWX3RU/v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',1,2,15000000,0);

INSERT INTO quorate_rwlocks VALUES
('~','','',1,0,0,0,0),
('~fleet/letter','','',1,0,0,0,0),
('~fleet/review','','',1,0,0,0,0);

INSERT INTO quorate_rwlock_holders VALUES
('~','x','v2.25DYCAOCBHARZWFO66O3Y4TL4S+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798976333003,0),
('~fleet/letter','x','v2.SW2MLLTT6QSTSAPZT2YQ73QWAM+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798976328598,0),
('~fleet/review','x','v2.SAWI2RLUKJUMQJXBDZOPJM2JRW+a-7-8-3a0kkwotaru1r~vm:25202@5e6dff799f8da512-c78ffd943791.25202.269740',2,15000000,1798798976328598,0);

INSERT INTO quorate_cache VALUES
('~retention','job/letter','keep 0 through 0 history 0 unrecorded false',4952398961294001,4952398961294001,0,0,1798798961294001),
('~work/letter','NAOTK3HLF2SJOO6HO4G3ZIB55Q','[{"start":1798797600,"succeeded":1,"failed":0,"took":34714,"longest":34714,"process":"vm:25202","minutes":[[1798798920,1,0,0]]}]',1798885361334910,1798885361334910,0,1,1798798961334910);

DELETE FROM sqlite_sequence;

INSERT INTO sqlite_sequence VALUES
('quorate_inbox',5);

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
