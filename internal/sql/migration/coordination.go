package migration

import (
	"context"

	"github.com/quorate/quorate/store/engine"
)

// Coordination is the schema of package coordination, whose files explain the rows. Version 3 has
// the tables of version 2, and slots that are tied to anchors.
var Coordination = Component{Name: "coordination", Version: 3, Upgrade: upgradeCache, DDL: []string{
	`CREATE TABLE IF NOT EXISTS quorate_locks (
	name TEXT NOT NULL PRIMARY KEY,
	token TEXT NOT NULL,
	released TEXT NOT NULL,
	fence BIGINT NOT NULL,
	version BIGINT NOT NULL,
	lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL)`,
	`CREATE TABLE IF NOT EXISTS quorate_rwlocks (
	name TEXT NOT NULL PRIMARY KEY,
	writer TEXT NOT NULL,
	released TEXT NOT NULL,
	version BIGINT NOT NULL,
	lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL,
	generation BIGINT NOT NULL,
	poisoned BIGINT NOT NULL)`,
	`CREATE TABLE IF NOT EXISTS quorate_rwlock_holders (
	name TEXT NOT NULL,
	kind TEXT NOT NULL,
	token TEXT NOT NULL,
	version BIGINT NOT NULL,
	lease_us BIGINT NOT NULL,
	deadline_us BIGINT NOT NULL,
	generation BIGINT NOT NULL,
	PRIMARY KEY (name, kind, token))`,
	`CREATE TABLE IF NOT EXISTS quorate_elections (
	name TEXT PRIMARY KEY,
	holder TEXT NOT NULL,
	lease BIGINT NOT NULL,
	acquired BIGINT NOT NULL,
	renewed BIGINT NOT NULL,
	expires BIGINT NOT NULL,
	transitions BIGINT NOT NULL,
	term BIGINT NOT NULL,
	version BIGINT NOT NULL,
	metadata TEXT NOT NULL)`,
	`CREATE TABLE IF NOT EXISTS quorate_schedules (
	name TEXT PRIMARY KEY,
	fired BIGINT NOT NULL,
	claimed_by TEXT NOT NULL)`,
	`CREATE TABLE IF NOT EXISTS quorate_cache (
	space TEXT NOT NULL,
	key TEXT NOT NULL,
	value TEXT NOT NULL,
	expires BIGINT NOT NULL,
	until BIGINT NOT NULL,
	took BIGINT NOT NULL,
	version BIGINT NOT NULL,
	written BIGINT NOT NULL,
	PRIMARY KEY (space, key))`,
	`CREATE INDEX IF NOT EXISTS quorate_cache_until ON quorate_cache (until)`,
	`CREATE TABLE IF NOT EXISTS quorate_cache_tags (
	space TEXT NOT NULL,
	tag TEXT NOT NULL,
	key TEXT NOT NULL,
	mark BIGINT NOT NULL,
	until BIGINT NOT NULL,
	PRIMARY KEY (space, tag, key))`,
	`CREATE INDEX IF NOT EXISTS quorate_cache_tags_key ON quorate_cache_tags (space, key)`,
	`CREATE INDEX IF NOT EXISTS quorate_cache_tags_until ON quorate_cache_tags (until)`,
	`CREATE TABLE IF NOT EXISTS quorate_limits (
	name TEXT NOT NULL,
	key TEXT NOT NULL,
	tat BIGINT NOT NULL,
	stamp BIGINT NOT NULL,
	granted BIGINT NOT NULL,
	PRIMARY KEY (name, key))`,
	`CREATE INDEX IF NOT EXISTS quorate_limits_tat ON quorate_limits (tat)`,
	// The ledgers of the fleet's limits: see actor/fleet/internal/sched/permit.
	`CREATE TABLE IF NOT EXISTS quorate_permits (
	definition_id TEXT NOT NULL,
	name TEXT NOT NULL,
	group_id TEXT NOT NULL,
	version TEXT NOT NULL,
	ledger TEXT NOT NULL,
	until BIGINT NOT NULL,
	PRIMARY KEY (definition_id, name, group_id))`,
}}

// upgradeCache adds the column that the first release lacks. Its entries count as written long ago.
func upgradeCache(ctx context.Context, eng engine.Engine) error {
	if there, err := hasColumn(ctx, eng, "quorate_cache", "written"); there || err != nil {
		return err
	}
	return define(ctx, eng, `ALTER TABLE quorate_cache ADD COLUMN written BIGINT NOT NULL DEFAULT 0`)
}
