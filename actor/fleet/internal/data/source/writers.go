package source

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/commitwatch"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	// An INSERT locks the table and then the sequence before it gets a number, and keeps both until
	// its rows can be seen, also as a prepared transaction. Either lock alone means less: a DELETE takes
	// the first, and reading the sequence the second. If the table owns no sequence, the first has to do.
	holders = `string_agg(virtualtransaction,' ') FILTER (WHERE mode='RowExclusiveLock'` +
		` AND database=(SELECT oid FROM pg_database WHERE datname=current_database()) AND relation=`
	lockHolders = `SELECT ` + holders + `(SELECT to_regclass('quorate_inbox'))) AS inbox,` +
		holders + `(SELECT coalesce(` + sequence + `,to_regclass('quorate_inbox')))) AS sequence,count(*) AS locks FROM pg_locks`
	// pausePerLock keeps a process from spending more than a few percent of a server's core on pg_locks,
	// which lists the locks of all databases.
	pausePerLock = 50 * time.Microsecond
)

// writers returns the query for the transactions that may have numbers whose rows cannot be seen yet.
func (s survey) writers() engine.Statement {
	if s.locksHidden {
		// These are all that have an id, which an INSERT gets only after its number.
		return engine.Statement{Name: "transactions", SQL: commitwatch.OpenTransactions}
	}
	return engine.Statement{Name: "writers", SQL: lockHolders}
}

// writersIn reads the row of that query, and tells how long to pause before the next one.
func (s survey) writersIn(row query.Row) (writers []string, pause time.Duration) {
	if s.locksHidden {
		return strings.Fields(row.Text(0)), 0
	}
	numbered := strings.Fields(row.Text(1))
	writers = slices.DeleteFunc(strings.Fields(row.Text(0)), func(w string) bool { return !slices.Contains(numbered, w) })
	return writers, time.Duration(row.Int(2)) * pausePerLock
}
