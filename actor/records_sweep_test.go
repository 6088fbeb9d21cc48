package actor

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// away returns an engine whose requests each take a round trip longer.
func away(eng engine.Engine, roundTrip time.Duration) *wire.Wire {
	w := &wire.Wire{Engine: eng}
	delay := func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		pass(roundTrip)
		return send()
	}
	w.OnRead(delay)
	w.OnWrite(delay)
	return w
}

// onChainEngines runs a test in real time on each engine.
func onChainEngines(t *testing.T, test func(t *testing.T, eng engine.Engine)) {
	testkit.Slow(t)
	for name, source := range chainEngines {
		t.Run(name, func(t *testing.T) {
			eng, err := source(t)(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			defer eng.Close()
			test(t, eng)
		})
	}
}

func TestThreeProcessesKeepUpWithAThousandExpiriesASecond(t *testing.T) {
	testkit.Slow(t)
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		writer := newUnsweptStore(t, w)
		defer mustClose(t, writer)
		seconds := testkit.Size(4, 90)
		for i := range seconds {
			saveSessions(t, writer, 1000, time.Now().Add(time.Duration(i)*time.Second-time.Minute))
		}
		for range 3 {
			s := newStore(t, away(w, 20*time.Millisecond))
			defer mustClose(t, s)
			s.updates.sweeper.hurry()
		}
		pass(time.Duration(seconds) * time.Second)
		if n := countStored(t, writer); n > 1000 {
			t.Errorf("%d records are left a minute after they have expired", n)
		}
	})
}

func TestASweepThatFallsBehindWarns(t *testing.T) {
	testkit.Slow(t)
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		writer := newUnsweptStore(t, w)
		defer mustClose(t, writer)
		saveSessions(t, writer, 600, time.Now())
		var log strings.Builder
		st, err := store.New(t.Context(), away(w, 10*time.Second), store.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		if err != nil {
			t.Fatal(err)
		}
		defer st.Close()
		if err := hidden.Of(st).Expiry().Sweep(t.Context()); err != nil {
			t.Fatal(err)
		}
		if n := strings.Count(log.String(), "expire faster"); n != 1 {
			t.Errorf("%d warnings:\n%s", n, &log)
		}
	})
}

func TestACommandThatSavesAndClosesSweeps(t *testing.T) {
	onChainEngines(t, func(t *testing.T, eng engine.Engine) {
		writer := newUnsweptStore(t, eng)
		defer mustClose(t, writer)
		saveSessions(t, writer, 3, time.Now().Add(-time.Second))
		s := newStore(t, away(eng, 20*time.Millisecond))
		saveSessions(t, s, 1, time.Now().Add(time.Hour))
		mustClose(t, s)
		if n := countStored(t, writer); n != 1 {
			t.Errorf("%d records are left, want 1", n)
		}
	})
}

func TestCloseSweepsForAtMostASecond(t *testing.T) {
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		s := newStore(t, away(w, 100*time.Millisecond))
		saveSessions(t, s, 600, time.Now())
		began := time.Now()
		mustClose(t, s)
		if took := time.Since(began); took > maxShare+200*time.Millisecond {
			t.Errorf("Close took %v", took)
		}
	})
}

// watchSessions returns the ids that the first batch has as records, and how long after its expiry the deletion of the
// record "soon" has arrived.
func watchSessions(t *testing.T, eng engine.Engine, left time.Duration) (listed []string, delay time.Duration) {
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	writer, s := newUnsweptStore(t, eng), newStore(t, eng)
	defer mustClose(t, writer)
	defer mustClose(t, s)
	// The expired record stays stored, so only the watch can hide it.
	s.updates.sweeper.hurry()
	pass(300 * time.Millisecond)
	sessions := RecordsOf[invoice](writer, "session")
	await(t, sessions.Save(ctx, Record[invoice]{ID: "expired", ExpiresAt: time.Now().Add(-time.Hour)}))
	await(t, sessions.Save(ctx, Record[invoice]{ID: "live", ExpiresAt: time.Now().Add(time.Hour)}))
	var expiresAt time.Time
	for changes, err := range RecordsOf[invoice](s, "session").Watch(ctx, "") {
		if err != nil {
			t.Fatal(err)
		}
		if slices.Contains(changes.Deleted, "soon") {
			break
		}
		if expiresAt.IsZero() {
			for _, r := range changes.Records {
				listed = append(listed, r.ID)
			}
			expiresAt = time.Now().Add(left)
			await(t, sessions.Save(ctx, Record[invoice]{ID: "soon", ExpiresAt: expiresAt}))
		}
	}
	return listed, time.Since(expiresAt)
}

func TestAWatcherGetsNoExpiredRecord(t *testing.T) {
	onChainEngines(t, func(t *testing.T, eng engine.Engine) {
		if listed, _ := watchSessions(t, eng, 500*time.Millisecond); !slices.Equal(listed, []string{"live"}) {
			t.Errorf("the watcher has got %q", listed)
		}
	})
}

func TestAWatcherGetsAnExpiryWithinTwoSeconds(t *testing.T) {
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		if _, delay := watchSessions(t, away(w, 20*time.Millisecond), 10*time.Second); delay < 0 || delay > 2*time.Second {
			t.Errorf("the deletion took %v", delay)
		}
	})
}
