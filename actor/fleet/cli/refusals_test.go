//go:build extra

package cli

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// aFleetWithLeftovers returns a database with the record "i", three failed jobs at "s", and the parked event 2 of "t", which
// has finished.
func aFleetWithLeftovers(t *testing.T) string {
	db := filepath.Join(t.TempDir(), "fleet.db")
	f, err := fleet.Open(t.Context(), sqlite.File(db, sqlite.WithDurability(sqlite.Normal)), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	harness.Must(t, err)
	broken := fleet.Permanent(errors.New("broken"))
	pay := fleet.OnCall(fleet.Define[order](f, "till"), "pay", func(_ context.Context, _ *fleet.Step[order], cents int) (int, error) {
		if cents < 0 {
			return 0, broken
		}
		return cents, nil
	})
	job := fleet.Job(f, "sync", func(context.Context, int) (int, error) { return 0, broken }, fleet.WithoutParking())
	harness.SendJob(t, pay, "t", 1)
	harness.SendJob(t, pay, "t", -1)
	for n := range 3 {
		harness.SendJob(t, job, "s", n)
	}
	stop := harness.Run(t, f)
	harness.Until(t, "all events are handled", func() bool { return harness.Count(t, f, "quorate_inbox WHERE parked=0") == 0 })
	stop()
	harness.Must(t, f.Terminate(t.Context(), "t"))
	_, err = actor.RecordsOf[order](f.Store(), "invoice").Upsert(t.Context(), "i", func(*order, *store.Commit) error { return nil }).Await(t.Context())
	harness.Must(t, err)
	harness.Must(t, f.Close(t.Context()))
	return db
}

func TestCommandsSayWhatTheyRefuseAndWhatElseTheyReach(t *testing.T) {
	db := aFleetWithLeftovers(t)
	for _, c := range []struct {
		line string
		code int
		want string
	}{
		{"replay 2", 1, `nothing was changed: event 2 cannot be retried: it was still parked when "t" finished, and was never applied`},
		{"replay -all -yes", 0, "Left out, since no handler would get them: 1 event."},
		{"replay -execution t -yes", 0, "Left out, since no handler would get them: 1 event."},
		{"discard 2", 0, "Removed: 1 event"},
		{"suspend i", 1, "needs a worker"},
		{"cancel i", 1, "needs a worker"},
		{"cancel -definition invoice -yes", 0, "none handles them: 1 record."},
		{"resume i", 1, "needs a worker"},
		{"resume -definition invoice -yes", 0, "none handles them: 1 record."},
		{"delete i", 1, "quorate erase"},
		{"delete -definition invoice -yes", 0, "quorate erase"},
		{"delete s", 0, "Deleted: s, and 2 other jobs with the same id"},
		{"pause till", 0, "Within 5 seconds no new work starts, and running attempts finish."},
	} {
		if got := do(t, db, "", c.code, strings.Fields(c.line)...); !strings.Contains(got, c.want) {
			t.Errorf("quorate %s prints %q, want %q in it", c.line, got, c.want)
		}
	}
}

// saveAsHandler stores an execution with its time of creation, as a handler does. Without that time, it is a typed record.
func (o operator) saveAsHandler(definition, id string, status store.Status) {
	o.Helper()
	x := store.NewExecution(definition)
	x.ID, x.Status, x.CreatedAt = id, status, time.Now()
	if _, err := o.store.Save(o.Context(), x); err != nil {
		o.Fatal(err)
	}
}

func TestRecordsWithHandlersAreReachedWhileTheWorkersAreStopped(t *testing.T) {
	db := filepath.Join(t.TempDir(), "fleet.db")
	f, err := fleet.Open(t.Context(), sqlite.File(db, sqlite.WithDurability(sqlite.Normal)), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	harness.Must(t, err)
	note := fleet.OnCall(fleet.Define[order](f, "invoice"), "note", func(context.Context, *fleet.Step[order], struct{}) (bool, error) { return true, nil })
	for _, id := range []string{"named", "filtered/1", "held", "noted/1"} {
		_, err := actor.RecordsOf[order](f.Store(), "invoice").Upsert(t.Context(), id, func(*order, *store.Commit) error { return nil }).Await(t.Context())
		harness.Must(t, err)
	}
	harness.SendJob(t, note, "named", struct{}{})
	stop := harness.Run(t, f)
	harness.Until(t, "the event is handled", func() bool { return harness.Count(t, f, "quorate_inbox") == 0 })
	stop()
	defer func() { harness.Must(t, f.Close(t.Context())) }()

	for line, want := range map[string]string{
		"cancel -yes named":                                 "named",
		"cancel -yes -prefix filtered/":                     "1 execution",
		"suspend -yes held":                                 "Suspended: held",
		"send -yes -definition invoice -prefix noted/ note": "Sent note: 1 execution",
	} {
		if got := do(t, db, "", 0, strings.Fields(line)...); !strings.Contains(got, want) {
			t.Errorf("quorate %s prints %q, want %q in it", line, got, want)
		}
	}
	defer harness.Run(t, f)()
	harness.Until(t, "both records are cancelled", func() bool {
		n, err := f.Count(t.Context(), store.ListQuery{Status: []store.Status{store.StatusCancelled}})
		return err == nil && n.N == 2
	})
}
