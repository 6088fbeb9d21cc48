package store

import (
	"context"
	"errors"
	"math"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/internal/lookups"
)

// fakeEngine is an engine whose answers are the test's. It records what it gets.
type fakeEngine struct {
	traits engine.Traits
	exec   func(n int, stmts []engine.Statement) ([]engine.Result, error)
	query  func(n int, stmts []engine.Statement) ([]engine.Result, error)
	define func(n int, ddl []string) error

	mu                      sync.Mutex
	execs, queries, defines int
}

var errFake = errors.New("a fake error")

func (e *fakeEngine) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if err := ctx.Err(); err != nil {
		return nil, &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: err}
	}
	e.mu.Lock()
	e.execs++
	n := e.execs
	e.mu.Unlock()
	return e.exec(n, stmts)
}

func (e *fakeEngine) Query(ctx context.Context, _ engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if err := ctx.Err(); err != nil {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: err}
	}
	e.mu.Lock()
	e.queries++
	n := e.queries
	e.mu.Unlock()
	return e.query(n, stmts)
}

func (e *fakeEngine) Define(_ context.Context, ddl []string) error {
	e.mu.Lock()
	e.defines++
	n := e.defines
	e.mu.Unlock()
	return e.define(n, ddl)
}

func (e *fakeEngine) Ping(context.Context) error { return nil }
func (e *fakeEngine) Traits() engine.Traits      { return e.traits }
func (e *fakeEngine) Close() error               { return nil }

// fakeTraits are those of an engine behind a network.
var fakeTraits = engine.Traits{Name: "fake", MaxParams: 32766, RowsPerStatement: 64, MaxBatchBytes: 1 << 20, Writers: 1, Readers: 1}

// fakeStore is a store on an engine, without looking at its schema. It expects
// conflicts, so its batches of several tell who lost.
func fakeStore(eng *fakeEngine) *Store {
	s := calmStore(eng)
	s.contention.left.Store(math.MaxInt32)
	return s
}

// calmStore is a fakeStore that expects no conflicts.
func calmStore(eng *fakeEngine) *Store {
	o, err := newOptions([]Option{quiet})
	if err != nil {
		panic(err)
	}
	s := &Store{options: o, eng: eng, traits: eng.traits}
	s.lookups = lookups.New(eng, s.sendQuery)
	return s
}

// fakeWrites prepares commits of new executions of these ids. They have no receipts, which only a database can keep.
func fakeWrites(t *testing.T, s *Store, ids ...string) []*Write {
	t.Helper()
	writes := make([]*Write, len(ids))
	for i, id := range ids {
		x := NewExecution("d")
		x.ID = id
		var err error
		if writes[i], err = s.PrepareCommit(&Commit{Execution: x, Emits: []Emit{{Event: Event{ID: "event-" + id}}}}); err != nil {
			t.Fatal(err)
		}
		writes[i].attempts = nil
	}
	return writes
}

// fakeApply applies writes and returns the verdict of each, which must come
// exactly once.
func fakeApply(t *testing.T, ctx context.Context, s *Store, writes []*Write) []error {
	t.Helper()
	errs, told := make([]error, len(writes)), make([]int, len(writes))
	s.Apply(ctx, writes, func(i int, err error) { errs[i], told[i] = err, told[i]+1 })
	for i, n := range told {
		if n != 1 {
			t.Errorf("write %d was reported %d times", i, n)
		}
	}
	return errs
}

// answer answers a request as a database does in which only the commits to these
// executions can win.
func answer(stmts []engine.Statement, winners ...string) ([]engine.Result, error) {
	results := make([]engine.Result, len(stmts))
	var losers []engine.Value
	for i, st := range stmts {
		won := int64(0)
		lost := []engine.Value{}
		for row := range st.Rows {
			id := st.Args[row*len(st.Args)/st.Rows]
			if text, _ := id.Text(); slices.Contains(winners, text) {
				won++
			} else {
				lost = append(lost, id)
			}
		}
		switch st.Name {
		case "create", "update", "relist":
			results[i].RowsAffected = won
		case "lose":
			results[i].RowsAffected = int64(len(lost))
			losers = append(losers, lost...)
		case "lost":
			results[i].Columns, results[i].Values = []string{"id"}, losers
		case "check":
			if n, _ := st.Args[0].Int(); n != results[i-1].RowsAffected {
				return nil, &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: &engine.StatementError{Index: i, Message: "NOT NULL constraint failed"}}
			}
		}
	}
	return results, nil
}

// rowsOf answers a look at versions and tokens.
func rowsOf(columns []string, values ...engine.Value) []engine.Result {
	return []engine.Result{{Columns: columns, Values: values}}
}

// fakeTimeBegins is when the tests in fake time prepare their writes.
var fakeTimeBegins = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

var lookColumns = []string{"id", "version", "token", "before", "created", "definition", "expires"}

// looked answers a look at one execution, which is there unless row is empty.
func looked(row ...engine.Value) []engine.Result {
	if len(row) > 0 {
		row = append(row, engine.Int(fakeTimeBegins.UnixMicro()), engine.Text(""), engine.Value{})
	}
	return rowsOf(lookColumns, row...)
}

func fakeUnknown() error {
	return &engine.Error{Op: "exec", Outcome: engine.Unknown, Reason: engine.ErrUnavailable, Err: errFake}
}

func fakeRefusal(reason error) error {
	return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: reason, Err: errFake}
}
