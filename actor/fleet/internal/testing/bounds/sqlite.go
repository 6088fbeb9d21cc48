package bounds

import (
	"context"
	"crypto/rand"
	"hash/maphash"
	"path/filepath"
	"sync"
	"testing"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// stepsPerRow turns the steps of SQLite's virtual machine into rows, which it does not count. Skipping
// a row takes three steps or more, and returning one up to thirty.
const stepsPerRow = 10

// meters has a func(sql string, w work) for the name of each file that is measured.
var meters sync.Map

// traceConnections has each new connection to such a file report its statements.
var traceConnections = sync.OnceFunc(func() {
	sqlite3.AutoExtension(func(c *sqlite3.Conn) error {
		meter, ok := meters.Load(filepath.Base(c.Filename("main").String()))
		if !ok {
			return nil
		}
		var changes int64
		return c.Trace(sqlite3.TRACE_PROFILE, func(_ sqlite3.TraceEvent, stmt, _ any) error {
			hits, _, _ := c.Status(sqlite3.DBSTATUS_CACHE_HIT, true) // only an unknown counter fails
			misses, _, _ := c.Status(sqlite3.DBSTATUS_CACHE_MISS, true)
			s, before := stmt.(*sqlite3.Stmt), changes
			changes = c.TotalChanges()
			read := max(s.Status(sqlite3.STMTSTATUS_VM_STEP, true)/stepsPerRow, int(hits+misses)/pagesPerRow)
			meter.(func(string, work))(s.SQL(), work{read, int(changes - before)})
			return nil
		})
	})
})

func openSQLite(t testing.TB, r *record) engine.Engine {
	// sent has the latest statement for the hash of each text. It keeps neither texts nor arguments, since some tests measure the heap.
	var sent sync.Map
	seed := maphash.MakeSeed()
	name := rand.Text() + ".db"
	meters.Store(name, func(sql string, w work) {
		if found, ok := sent.Load(maphash.String(seed, sql)); ok {
			st := found.(engine.Statement)
			st.SQL = sql
			r.add(st, w)
		}
	})
	t.Cleanup(func() { meters.Delete(name) })
	traceConnections()
	eng := open(t, sqlite.File(filepath.Join(t.TempDir(), name), sqlite.WithDurability(sqlite.Normal)))
	return &wrapped{eng, func(ctx context.Context, stmts []engine.Statement, next request) ([]engine.Result, error) {
		for _, st := range stmts {
			sent.Store(maphash.String(seed, st.SQL), engine.Statement{Name: st.Name, Rows: st.Rows})
		}
		return next(ctx, stmts)
	}, directly}
}

// openRqlite has SQLite run the statements that rqlite gets, which count nothing on a real cluster.
func openRqlite(t testing.TB, r *record) engine.Engine {
	return likeRqlite{openSQLite(t, r).(engine.Transactor)}
}

type likeRqlite struct{ engine.Transactor }

func (likeRqlite) Traits() engine.Traits {
	return engine.Traits{Name: onRqlite, MaxParams: 32766, RowsPerStatement: 500, MaxBatchBytes: 1 << 20, Writers: 4, Readers: 4, OwnClock: true}
}

func open(t testing.TB, source engine.Source) engine.Transactor {
	eng, err := source(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := eng.Close(); err != nil {
			t.Error(err)
		}
	})
	return eng.(engine.Transactor)
}
