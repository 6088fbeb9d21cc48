// Package bounds tests that no statement does more work in an old database than it should. It fills
// the tables, uses all of Quorate on them, and counts the rows that each statement reads and writes.
// table.go states the bounds.
//
// The test itself is TestBounds in client/quorate, since no other package can run the commands.
package bounds

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// CLI runs a command of quorate on a database.
type CLI func(ctx context.Context, db engine.Source, args ...string) error

// Run tests the bounds on each engine, with n rows of each kind that piles up.
func Run(t *testing.T, n int, cli CLI) {
	for name, open := range map[string]func(testing.TB, *record) engine.Engine{
		onSQLite: openSQLite, onRqlite: openRqlite, onPostgres: openPostgres,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if name == onRqlite {
				testkit.LongOnly(t) // Its statements differ little from those on SQLite.
			}
			r := newRecord()
			eng := outside(t, open(t, r))
			defer func() { // also if a scene fails
				for _, problem := range judge(table(n), name, r.all(), !t.Failed()) {
					t.Error(problem)
				}
				t.Log("the most that was seen:\n" + summary(r.all()))
			}()
			faketime.Test(t, func(t *testing.T) {
				time.Sleep(time.Until(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)))
				ctx, cancel := context.WithTimeout(t.Context(), 15*time.Minute) // of fake time
				defer cancel()
				w := &world{T: t, ctx: ctx, eng: eng, record: r, n: n, cli: cli}
				w.fill()
				w.play()
			})
		})
	}
}

// Check tests the bounds of statements that no scene can send. They run on SQLite, after those that fill
// its tables.
func Check(t *testing.T, fill, stmts []engine.Statement) {
	r := newRecord()
	eng := openSQLite(t, r)
	must(eng.Exec(t.Context(), fill))
	r.begin(t.Name())
	must(eng.Exec(t.Context(), stmts))
	for _, problem := range judge(table(0), onSQLite, r.all(), false) {
		t.Error(problem)
	}
}
