//go:build extra

package tables_test

import (
	"errors"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// The oldest due event is found behind others that wait for good reasons, and what is not
// counted is not called zero.
func TestBacklogs(t *testing.T) {
	s, err := store.Open(t.Context(), sqlite.File(":memory:"))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	now := time.Now()
	var sends []store.Send
	add := func(n int, definition string, at time.Time) {
		for range n {
			e, _ := store.NewEvent("e", nil)
			e.CreatedTime = now.Add(-time.Minute)
			sends = append(sends, store.Send{DefinitionID: definition, ExecutionID: "x", Event: e, At: at})
		}
	}
	add(3, "few", time.Time{})
	add(2, "few", now.Add(time.Hour))
	add(1001, "many", time.Time{})
	add(1001, "timers", now.Add(-time.Hour))
	add(1, "urgent", time.UnixMilli(1))
	add(4, "younger", now.Add(-2*time.Minute)) // behind all of "timers" in their common index
	for chunk := range slices.Chunk(sends, 500) {
		w, err := s.PrepareSend(chunk...)
		if err != nil {
			t.Fatal(err)
		}
		s.Apply(t.Context(), []*store.Write{w}, func(_ int, err error) {
			if err != nil {
				t.Error(err)
			}
		})
	}
	all, err := tables.Inbox{Store: s}.Backlogs(t.Context(), slog.Default())
	if err != nil || len(all) != 5 {
		t.Fatalf("%+v, %v", all, err)
	}
	for i, want := range []struct {
		due, delayed string
		since        time.Duration
	}{
		{"more than 3", "2", time.Minute}, {"more than 1000", "0", time.Minute}, {"more than 1000", "0", time.Hour}, {"more than 1", "0", time.Minute},
		{"more than 4", "0", 2 * time.Minute},
	} {
		b := all[i]
		wasDelayed := b.DefinitionID == "timers" || b.DefinitionID == "younger"
		if since := now.Sub(b.DueSince).Round(time.Second); b.Due.String() != want.due || b.Delayed.String() != want.delayed || since != want.since || b.DueExecution == "" != wasDelayed {
			t.Errorf("%s: %v due since %v, %v delayed", b.DefinitionID, b.Due, since, b.Delayed)
		}
	}
}

func TestAnInsertedEventCanBeLate(t *testing.T) {
	compat.EachEngine(t, func(t *testing.T, name string) {
		ctx, eng := t.Context(), compat.NewDatabase(t, name).Open(t)
		s, err := store.New(ctx, eng)
		harness.Must(t, err)
		defer s.Close()
		exec := func(sql string) {
			_, err := eng.Exec(ctx, []engine.Statement{{SQL: sql}})
			harness.Must(t, err)
		}
		dueSince := func() time.Time {
			backlogs, err := tables.Inbox{Store: s}.Backlogs(ctx, slog.Default())
			harness.Must(t, err)
			return backlogs[0].DueSince
		}
		exec(`INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('d','x','{"id":"a","kind":"k"}')`)
		if name == compat.Rqlite {
			dueSince() // The first look records the arrival.
		}
		entries, err := s.Inbox(ctx, store.InboxQuery{})
		harness.Must(t, err)
		for _, at := range []time.Time{dueSince(), entries[0].Event.CreatedTime} {
			if time.Since(at).Abs() > time.Minute {
				t.Errorf("it arrived at %v", at)
			}
		}

		exec(`UPDATE quorate_inbox SET arrived=0`)
		behind := store.Event{ID: "b", CreatedTime: time.Unix(1.6e9, 0)}
		w, err := s.PrepareSend(store.Send{DefinitionID: "d", ExecutionID: "y", Event: behind})
		harness.Must(t, err)
		s.Apply(ctx, []*store.Write{w}, func(_ int, failure error) { err = failure })
		harness.Must(t, err)
		if got := dueSince(); !got.Equal(behind.CreatedTime) {
			t.Errorf("behind an event without a time: due since %v", got)
		}
	})
}

func TestARoleThatMayOnlyReadSeesTheInbox(t *testing.T) {
	ctx, roles := t.Context(), compat.NewRoles(t)
	harness.Must(t, store.Migrate(ctx, roles.Owner.Open(t)))
	app := roles.App.Open(t)
	role := compat.Texts(t, app, "SELECT current_user::text")[0]
	roles.Owner.Script(t, "REVOKE INSERT,UPDATE,DELETE ON quorate_inbox,executions FROM "+role+"; REVOKE ALL ON SEQUENCE quorate_inbox_seq_seq FROM "+role)
	s, err := store.New(ctx, app, store.WithMustExist())
	harness.Must(t, err)
	defer s.Close()
	inbox := tables.Inbox{Store: s}
	_, backlogsErr := inbox.Backlogs(ctx, slog.Default())
	_, acceptedErr := inbox.Accepted(ctx)
	_, _, failedErr := inbox.FailedEvents(ctx, tables.FailedQuery{Retrying: true})
	harness.Must(t, errors.Join(backlogsErr, acceptedErr, failedErr))
}
