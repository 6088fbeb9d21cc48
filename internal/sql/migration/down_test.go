package migration_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// twoReleases returns a component as the previous release has it, and as this one does.
func twoReleases(name string) (before, now migration.Component) {
	table := "part_" + name
	before = migration.Component{Name: name, Version: 1, DDL: []string{`CREATE TABLE IF NOT EXISTS ` + table + `(id TEXT NOT NULL PRIMARY KEY)`}}
	now = migration.Component{Name: name, Version: 2, DDL: []string{before.DDL[0], `ALTER TABLE ` + table + ` ADD COLUMN rank BIGINT NOT NULL DEFAULT 0`}}
	now.Down = &migration.Step{
		To:        1,
		Obstacles: []migration.Obstacle{{What: "rows with a rank", Table: table, Where: "rank<>0", Name: "id"}},
		SQL:       func(engine.Traits) []string { return []string{`ALTER TABLE ` + table + ` DROP COLUMN rank`} },
	}
	return before, now
}

// stepper is a database with two components that were upgraded.
type stepper struct {
	*testing.T
	db            database
	eng           engine.Engine
	all           []migration.Versioned
	before, after string // the upgrade
}

func eachStepper(t *testing.T, test func(s *stepper)) {
	engines(t, func(t *testing.T, fresh func(t *testing.T) database) {
		s := &stepper{T: t, db: fresh(t)}
		s.eng = s.db.open(t)
		a1, a2 := twoReleases("a")
		b1, b2 := twoReleases("b")
		s.ok(errors.Join(a1.Run(t.Context(), s.eng), b1.Run(t.Context(), s.eng)))
		s.before = s.state()
		s.ok(errors.Join(a2.Run(t.Context(), s.eng), b2.Run(t.Context(), s.eng)))
		s.after = s.state()
		s.all = []migration.Versioned{a2.Versioned(), b2.Versioned()}
		test(s)
	})
}

func (s *stepper) ok(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *stepper) exec(sql string) {
	s.Helper()
	_, err := s.eng.Exec(s.Context(), []engine.Statement{{SQL: sql}})
	s.ok(err)
}

func (s *stepper) state() string {
	s.Helper()
	schema := strings.Replace(s.db.schema, "a.attnum>0", "a.attnum>0 AND NOT a.attisdropped", 1)
	res, err := s.eng.Query(s.Context(), engine.Linearizable, []engine.Statement{{SQL: schema}, {SQL: "SELECT component,version FROM quorate_migrations ORDER BY 1,2"}})
	s.ok(err)
	return fmt.Sprint(res[0].Values, res[1].Values)
}

func (s *stepper) is(want string) {
	s.Helper()
	if got := s.state(); got != want {
		s.Errorf("\n got %s\nwant %s", got, want)
	}
}

func (s *stepper) refuses(eng engine.Engine, want string) {
	s.Helper()
	if err := migration.Down(s.Context(), eng, s.all); !errors.Is(err, engine.ErrSchema) || !strings.Contains(err.Error(), want) {
		s.Errorf("got %v, want a refusal with %s", err, want)
	}
}

// defining is an engine whose Define the test replaces.
type defining struct {
	engine.Engine
	define func(ddl []string) error
}

func (e defining) Define(_ context.Context, ddl []string) error { return e.define(ddl) }

func TestDownUndoesTheUpgradeOnce(t *testing.T) {
	eachStepper(t, func(s *stepper) {
		var wg sync.WaitGroup
		for _, eng := range []engine.Engine{s.eng, s.db.open(s.T), s.db.open(s.T)} {
			wg.Go(func() {
				if err := migration.Down(s.Context(), eng, s.all); err != nil {
					s.Error(err)
				}
			})
		}
		wg.Wait()
		s.is(s.before)
		s.ok(migration.Down(s.Context(), defining{s.eng, func([]string) error { return errors.New("there is nothing to write") }}, s.all))
	})
}

func TestDownNamesTheRowsInItsWay(t *testing.T) {
	eachStepper(t, func(s *stepper) {
		s.exec(`INSERT INTO part_a VALUES('plain',0),('ranked',1)`)
		for i := range 11 {
			s.exec(fmt.Sprintf(`INSERT INTO part_b VALUES('b%d',1)`, i))
		}
		s.refuses(s.eng, `part_a has rows with a rank: ["ranked"]`)
		s.refuses(s.eng, `"] and more`)
		s.exec(`DELETE FROM part_b`)
		s.refuses(s.eng, `"ranked"`)
		s.is(s.after)
	})
}

func TestDownSeesARowThatComesAfterItsCheck(t *testing.T) {
	eachStepper(t, func(s *stepper) {
		s.refuses(defining{s.eng, func(ddl []string) error {
			s.exec(`INSERT INTO part_a VALUES('late',1)`)
			return s.eng.Define(s.Context(), ddl)
		}}, `"late"`)
		s.is(s.after)
	})
}

func TestDownSeesAnUpgradeThatComesAfterItsCheck(t *testing.T) {
	eachStepper(t, func(s *stepper) {
		s.refuses(defining{s.eng, func(ddl []string) error {
			s.exec(`INSERT INTO quorate_migrations VALUES('b',3)`)
			return s.eng.Define(s.Context(), ddl)
		}}, "newer release")
		s.exec(`DELETE FROM quorate_migrations WHERE version=3`)
		s.is(s.after)
	})
}

func TestInterruptedDownChangesAllOrNothing(t *testing.T) {
	eachStepper(t, func(s *stepper) {
		err := migration.Down(s.Context(), defining{s.eng, func(ddl []string) error {
			return s.eng.Define(s.Context(), append(ddl, "DELETE FROM no_such_table"))
		}}, s.all)
		if !strings.Contains(fmt.Sprint(err), "no_such_table") {
			s.Errorf("got %v", err)
		}
		s.is(s.after)
		s.ok(migration.Down(s.Context(), defining{s.eng, func(ddl []string) error {
			s.ok(s.eng.Define(s.Context(), ddl))
			return &engine.Error{Op: "define", Outcome: engine.Unknown, Reason: engine.ErrUnavailable}
		}}, s.all))
		s.is(s.before)
	})
}

func TestDownRefusesADatabaseWithoutTables(t *testing.T) {
	engines(t, func(t *testing.T, fresh func(t *testing.T) database) {
		s := stepper{T: t, all: []migration.Versioned{migration.Rules.Versioned()}}
		s.refuses(fresh(t).open(t), "no tables")
	})
}
