package migration

import (
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Nothing of a server tells a restored backup or a logical subscriber from a stranger that has Quorate's tables
// too. So a store has an identity among its rows, which travels with them: a random name in quorate_migrations, at the
// version 0 that earlier releases pass over. It may have several, as when two processes were the first at once.

// IdentityPrefix begins those names.
const IdentityPrefix = "store "

// RecordIdentity returns the statement that gives a store one of its names.
func RecordIdentity(name string) engine.Statement {
	return statement(sqlRecord, engine.Text(name), engine.Int(0))
}

// ReadIdentity returns the names of a store on PostgreSQL: none if it has none, or the role may not read them. run sends
// one statement. It is never one that the role's rights would refuse, which would be in the server's log.
func ReadIdentity(run func(engine.Statement) (engine.Result, error), wish enginectx.IdentityWish) (names []string, _ error) {
	const table = `to_regclass('quorate_migrations')`
	rights, err := run(statement(`SELECT has_table_privilege(` + table + `,'SELECT')::int,` +
		`(has_table_privilege(` + table + `,'INSERT') AND current_setting('transaction_read_only')='off')::int`))
	mayRead, mayWrite := query.FirstOf(rights).Int(0) == 1, query.FirstOf(rights).Int(1) == 1
	if err != nil || !mayRead {
		return nil, err
	}
	found, err := run(statement(`SELECT component FROM quorate_migrations WHERE version=0 AND starts_with(component,'` + IdentityPrefix + `')`))
	for _, row := range query.RowsOf(found) {
		names = append(names, row.Text(0))
	}
	if err != nil || names != nil || wish != enginectx.EstablishIdentity || !mayWrite {
		return names, err
	}
	name := IdentityPrefix + ids.Random()
	if _, err := run(RecordIdentity(name)); err != nil {
		return nil, err
	}
	return []string{name}, nil
}
