package bounds

import (
	"context"
	"fmt"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// world is a database and those who use it, in fake time.
type world struct {
	*testing.T
	ctx    context.Context
	eng    engine.Engine
	record *record
	texts  *texts
	n      int // rows of each kind
	cli    CLI
}

var quiet = slog.New(slog.DiscardHandler)

func (w *world) play() {
	w.playFleet()
	w.playStore()
	w.playTurns()
	w.playCoordination()
	w.playWorkspaces()
	w.playRare()
	w.playHistory()
	w.playKeys()
	w.playWatch()
}

// scene names what the statements from now on belong to.
func (w *world) scene(name string) {
	synctest.Wait()
	w.record.begin(name)
}

func (w *world) source(context.Context) (engine.Engine, error) { return w.eng, nil }

func (w *world) ok(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// must panics with an error. The stack tells whose it is.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (w *world) number(sql string) int64 {
	found := must(w.eng.Query(w.ctx, engine.Linearizable, []engine.Statement{{Name: ownStatement, SQL: sql}}))
	n, _ := found[0].Fields(0, 1)[0].Int()
	return n
}

// awaitNone lets time pass until clean-up has removed some rows, which are those of a FROM clause.
func (w *world) awaitNone(within time.Duration, rows string) {
	w.Helper()
	for end := time.Now().Add(within); w.number(`SELECT count(*) FROM `+rows) > 0; time.Sleep(within / 20) {
		if time.Now().After(end) {
			w.Errorf("after %v there still are %d rows in %s", within, w.number(`SELECT count(*) FROM `+rows), rows)
			return
		}
	}
}

// own runs a statement of the test itself.
func (w *world) own(format string, args ...any) {
	w.Helper()
	_, err := w.eng.Exec(w.ctx, []engine.Statement{{Name: ownStatement, SQL: fmt.Sprintf(format, args...)}})
	w.ok(err)
}
