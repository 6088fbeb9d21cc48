// Package bounds tests that no statement does more work in an old database than it should. It fills
// the tables, uses all of Quorate on them, and counts the rows that each statement reads and writes.
// table.go states the bounds. It also pins the texts of those statements: see pin.go.
//
// The test itself is TestBounds in actor/fleet/cli, since no other package can run the commands.
package bounds

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

// CLI runs a command of quorate on a database.
type CLI func(ctx context.Context, db engine.Source, args ...string) error

// pinnedRows is the size of the database in which the texts are pinned. In a larger one, more reads go on to a second page.
const pinnedRows = 3000

// Run tests the bounds on each engine, and compares the statements' texts with their files. With update it writes those.
func Run(t *testing.T, cli CLI, update bool) {
	for dialect, p := range pins {
		t.Run(dialect, func(t *testing.T) {
			t.Parallel()
			p.check(t, update, func() []string {
				byEngine := make(map[string]*texts)
				for _, name := range p.engines {
					t.Run(name, func(t *testing.T) { byEngine[name] = play(t, name, Database{Rows: pinnedRows}, cli) })
					if byEngine[name] == nil {
						if update {
							t.Errorf("%s was not written, since the scenes were not played to the end on %s", p.file, name)
						}
						return nil
					}
				}
				return entriesOf(p.engines, byEngine)
			})
		})
	}
}

// Database says how the tables are filled.
type Database struct {
	// Rows is how many there are of each kind that piles up.
	Rows int
	// Analyzed is how many rows each table had when its statistics were gathered, or [AllRows]. If it is nil, PostgreSQL has
	// statistics of all rows and SQLite has none.
	Analyzed *int
	// Emptied gathers the statistics again after those rows were deleted. PostgreSQL then finds pages without rows, and
	// takes the tables for empty however much they grow.
	Emptied bool
	// Kept lets no writer remove them from SQLite, as if only readers had come since.
	Kept bool
	// OnlyPostgres leaves out SQLite and rqlite. A writer removes their statistics, whatever those say.
	OnlyPostgres bool
}

func (db Database) bounds() []bound {
	all := table(db.Rows)
	for i, b := range all {
		// Most traces are short, so the statistics tell SQLite that the id alone finds the step.
		if db.Kept && b.statement == "trim" {
			all[i] = is("trim", 1100, 1, "the steps that are kept of one trace")
		}
	}
	return all
}

// AllRows stands for statistics of the filled tables.
const AllRows = -1

// RunWith tests the bounds on each engine.
func RunWith(t *testing.T, db Database, cli CLI) {
	for name := range engines {
		if db.OnlyPostgres && name != onPostgres {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			play(t, name, db, cli)
		})
	}
}

// opener returns an engine whose work is recorded.
type opener func(testing.TB, *record) engine.Engine

var engines = map[string]opener{onSQLite: openSQLite, onRqlite: openRqlite, onPostgres: openPostgres}

// play plays all scenes on an engine, and judges their work. It returns their texts, or nil if a scene was cut short.
func play(t *testing.T, name string, db Database, cli CLI) *texts {
	return playOn(t, name, engines[name], db, cli)
}

func playOn(t *testing.T, name string, open opener, db Database, cli CLI) (complete *texts) {
	r := newRecord()
	noted, sent := noting(open(t, r))
	if db.Kept {
		noted = keepingStatistics(noted)
	}
	eng := outside(t, noted)
	if name == onPostgres {
		eng = requiringMarks(t, eng)
	}
	defer func() { // also if a scene fails
		for _, problem := range judge(db.bounds(), name, r.all(), !t.Failed()) {
			t.Error(problem)
		}
		t.Log("the most that was seen:\n" + summary(r.all()))
	}()
	faketime.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)))
		ctx, cancel := context.WithTimeout(t.Context(), 15*time.Minute) // of fake time
		defer cancel()
		w := &world{T: t, ctx: ctx, eng: eng, record: r, texts: sent, n: db.Rows, cli: cli}
		w.fill(db)
		w.play()
		complete = sent
	})
	return complete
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
