//go:build extra

package main

import (
	"context"
	"encoding/json"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// Each operation takes 20 ms, so a single caller can serve only half of the arrivals.
func TestSteadyLoadCountsEveryArrivalAndItsWait(t *testing.T) {
	for _, c := range []struct {
		callers     int
		least, most float64 // the bounds of the p99 in milliseconds
	}{
		{64, 19, 21},
		{1, 9000, 13000},
	} {
		faketime.Test(t, func(t *testing.T) {
			caller := step{1, func(context.Context) error {
				<-time.After(20 * time.Millisecond)
				return nil
			}}
			r, err := runSteadily(t.Context(), slices.Repeat([]step{caller}, c.callers), time.Second, 10*time.Second, 1)
			if err != nil {
				t.Fatal(err)
			}
			if r.ops < 900 || r.ops > 1100 || r.allOps <= r.ops {
				t.Errorf("%d callers: %d of %d operations were measured", c.callers, r.ops, r.allOps)
			}
			if p99 := r.latency.quantile(0.99); p99 < c.least || p99 > c.most {
				t.Errorf("%d callers: the p99 is %g ms", c.callers, p99)
			}
		})
	}
}

func TestSteadyLoadStopsAtAnError(t *testing.T) {
	failing := step{1, func(context.Context) error { return store.ErrUnavailable }}
	if _, err := runSteadily(t.Context(), []step{failing}, 0, time.Hour, 1); !errors.Is(err, store.ErrUnavailable) {
		t.Errorf("got %v", err)
	}
}

func TestLatencyAndListsInEveryMode(t *testing.T) {
	testkit.Slow(t)
	t.Setenv("RQLITED", filepath.Join(t.TempDir(), "none"))
	code, out, errs := bench(t, quick("-engine", "rqlite", "-op", "list,latency-commit,latency-load,latency-list",
		"-mode", "bare,all", "-callers", "3", "-json")...)
	if code != 0 {
		t.Fatalf("exit status %d: %s", code, errs)
	}
	var ran []string
	for text := range strings.Lines(out) {
		var l line
		if err := json.Unmarshal([]byte(text), &l); err != nil || l.P50 <= 0 || l.P99 < l.P50 {
			t.Errorf("error %v in %s", err, text)
		}
		ran = append(ran, l.Mode)
	}
	if want := slices.Repeat([]string{"bare", "sync", "sync-pool", "actor", "channel"}, 4); !slices.Equal(ran, want) {
		t.Errorf("the modes were %q", ran)
	}
}
