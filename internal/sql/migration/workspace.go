package migration

// Workspace is the schema of package workspace.
//
// Every key begins with tenant and workspace. Times are microseconds since 1970 in UTC.
// Events and documents are text, so that they keep the order of their keys.
//
// The row of quorate_ws_workspaces is its workspace's lock and the end of its log. Each
// transaction moves revision on, each write that appends moves head_seq and head_ts;
// token names the last write. hold is explained in its hold.go. quorate_ws_commits says which
// transaction made a revision, so that one whose answer was lost can be found.
var Workspace = Component{Name: "workspace", Version: 2, Upgrade: upgradeWorkspaces, DDL: []string{
	`CREATE TABLE IF NOT EXISTS quorate_ws_workspaces(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,revision BIGINT NOT NULL,token TEXT NOT NULL,head_seq BIGINT NOT NULL,head_ts BIGINT NOT NULL,hold TEXT NOT NULL,hold_us BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id))`,
	`CREATE TABLE IF NOT EXISTS quorate_ws_commits(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,revision BIGINT NOT NULL,token TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,revision))`,
	`CREATE TABLE IF NOT EXISTS quorate_ws_events(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,seq BIGINT NOT NULL,event_id TEXT NOT NULL,event_type TEXT NOT NULL,ts BIGINT NOT NULL,zone BIGINT NOT NULL,token TEXT NOT NULL,headers TEXT NOT NULL,event TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,seq))`,
	`CREATE UNIQUE INDEX IF NOT EXISTS quorate_ws_events_id ON quorate_ws_events(tenant_id,workspace_id,event_id)`,
	`CREATE INDEX IF NOT EXISTS quorate_ws_events_type ON quorate_ws_events(tenant_id,workspace_id,event_type,seq)`,
	`CREATE TABLE IF NOT EXISTS quorate_ws_documents(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,kind TEXT NOT NULL,name TEXT NOT NULL,body TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,kind,name))`,
	`CREATE TABLE IF NOT EXISTS quorate_ws_cursors(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,name TEXT NOT NULL,seq BIGINT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,name))`,
}}

// Rules is the schema of package rules.
// The position orders the runs of a workspace by their creation.
var Rules = Component{Name: "rules", Version: 1, DDL: []string{
	`CREATE TABLE IF NOT EXISTS quorate_ws_runs(tenant_id TEXT NOT NULL,workspace_id TEXT NOT NULL,id TEXT NOT NULL,position BIGINT NOT NULL,rule TEXT NOT NULL,scope_key TEXT NOT NULL,status TEXT NOT NULL,fired_seq BIGINT NOT NULL,next_attempt_at BIGINT NOT NULL,body TEXT NOT NULL,PRIMARY KEY(tenant_id,workspace_id,id))`,
	`CREATE INDEX IF NOT EXISTS quorate_ws_runs_position ON quorate_ws_runs(tenant_id,workspace_id,position)`,
	`CREATE INDEX IF NOT EXISTS quorate_ws_runs_scope ON quorate_ws_runs(tenant_id,workspace_id,rule,scope_key,status,fired_seq,position)`,
	`CREATE INDEX IF NOT EXISTS quorate_ws_runs_due ON quorate_ws_runs(status,next_attempt_at)`,
}}
