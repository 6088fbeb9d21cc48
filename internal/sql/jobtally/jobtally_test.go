package jobtally

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

type database struct{ eng engine.Engine }

func (d database) Engine() engine.Engine  { return d.eng }
func (database) TimeLimit() time.Duration { return time.Minute }

func TestSumsOfProcessesAddUpOnceAndExpire(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx := t.Context()
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		eng, err := sqlite.File(":memory:")(ctx)
		must(err)
		defer eng.Close()
		must(migration.Coordination.Run(ctx, eng))
		want := func(hoursAgo int, h Hour) {
			t.Helper()
			days, err := Read(ctx, database{eng}, []string{"other", "mail"})
			must(err)
			h.Start = startOf(time.Now()) - int64(hoursAgo)*hourSeconds
			if got := days[1].Hours[Hours-1-hoursAgo]; got != h || days[0] != newDay(time.Now()) {
				t.Errorf("%d hours ago: %+v, want %+v; of the other definition %+v", hoursAgo, got, h, days[0])
			}
		}

		a, b := New("mail"), New("mail")
		a.Count(time.Now(), time.Second, true)
		var late []engine.Statement
		err = Store(ctx, []*Tally{a}, func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
			late = stmts
			_, err := eng.Exec(ctx, stmts)
			return nil, errors.Join(err, engine.ErrOutcomeUnknown)
		})
		if !errors.Is(err, engine.ErrOutcomeUnknown) {
			t.Fatal(err)
		}
		b.Count(time.Now(), 3*time.Second, false)
		time.Sleep(time.Hour)
		a.Count(time.Now(), time.Second, true)
		must(Store(ctx, []*Tally{a, b}, eng.Exec))
		_, err = eng.Exec(ctx, late)
		must(err)
		want(1, Hour{Succeeded: 1, Failed: 1, Took: 4 * time.Second, Longest: 3 * time.Second})
		want(0, Hour{Succeeded: 1, Took: time.Second, Longest: time.Second})
		time.Sleep(time.Minute)
		days, err := Read(ctx, database{eng}, []string{"mail"})
		must(err)
		if m := days[0].Minutes; m[Minutes-2].Succeeded != 1 || m[0].Succeeded != 0 {
			t.Errorf("the minutes are %+v", m)
		}
		work, err := ByProcess(ctx, database{eng}, []string{"mail"})
		if name, _ := lease.Worker(lease.WorkerTag()); work[name] != (Hour{Succeeded: 1, Took: time.Second}) {
			t.Errorf("the processes have done %+v: %v", work, err)
		}
		must(Store(ctx, []*Tally{a, b}, nil)) // there is nothing to write

		time.Sleep((Hours + 1) * time.Hour)
		c := New("mail")
		c.Count(time.Now(), time.Second, false)
		must(Store(ctx, []*Tally{c}, eng.Exec))
		want(0, Hour{Failed: 1, Took: time.Second, Longest: time.Second})
		rows, err := query.Rows(ctx, database{eng}, "sums", "SELECT key FROM quorate_cache")
		if len(rows) != 1 {
			t.Errorf("%d rows are left: %v", len(rows), err)
		}
	})
}

func FuzzAddRow(f *testing.F) {
	f.Add(`[{"start":1767225600,"succeeded":1,"failed":2,"took":3,"longest":4}]`)
	f.Add(`[{"start":9223372036854775807,"succeeded":1},{"start":-9223372036854775808}]`)
	f.Fuzz(func(t *testing.T, text string) {
		now := time.Unix(1767225600, 0)
		day := newDay(now)
		day.addRow(text)
		for i, h := range day.Hours {
			if h.Start != newDay(now).Hours[i].Start {
				t.Errorf("hour %d begins at %d", i, h.Start)
			}
		}
	})
}
