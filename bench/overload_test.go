//go:build extra

package main

import (
	"context"
	"encoding/json"
	"encoding/xml"
	"errors"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// The server answers 100 operations per second in order, and ignores deadlines.
func TestOpenLoopMeasuresGoodput(t *testing.T) {
	for _, c := range []struct {
		name       string
		queue      int
		rate, good float64
	}{
		{"half the capacity", 10_000, 50, 50},
		{"overload with a long queue", 10_000, 300, 0},
		{"overload with a short queue", 50, 300, 100},
	} {
		faketime.Test(t, func(t *testing.T) {
			queue, server := make(chan struct{}, c.queue), make(chan struct{}, 1)
			l := &openLoop{rate: c.rate, warmup: 2 * time.Second, window: 10 * time.Second, seed: 1}
			l.do = func(context.Context) error {
				select {
				case queue <- struct{}{}:
				default:
					return store.ErrOverloaded
				}
				server <- struct{}{}
				<-time.After(10 * time.Millisecond)
				<-server
				<-queue
				return nil
			}
			err := l.run(t.Context())
			started, good := float64(l.started)/10, float64(l.good)/10
			if err != nil || math.Abs(started-c.rate) > c.rate/10 || math.Abs(good-c.good) > c.good/10 {
				t.Errorf("%s: %g started and %g good per second, error %v", c.name, started, good, err)
			}
		})
	}
}

func TestOpenLoopReportsOtherErrors(t *testing.T) {
	l := &openLoop{rate: 100, window: time.Minute, do: func(context.Context) error { return store.ErrNotFound }}
	if err := l.run(t.Context()); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("got %v", err)
	}
}

func TestOverloadInEveryMode(t *testing.T) {
	testkit.Slow(t)
	t.Setenv("RQLITED", filepath.Join(t.TempDir(), "none"))
	path := filepath.Join(t.TempDir(), "chart.svg")
	code, out, errs := bench(t, "-engine", "rqlite", "-op", "overload-commit,overload-load", "-mode", "bare,all",
		"-callers", "2", "-duration", "10ms", "-rounds", "2", "-warmup", "0", "-json", "-svg", path)
	if code != 0 {
		t.Fatalf("exit status %d: %s", code, errs)
	}
	var ran []string
	for text := range strings.Lines(out) {
		var c goodputCurve
		if err := json.Unmarshal([]byte(text), &c); err != nil {
			t.Fatal(err)
		}
		if c.Median.Capacity <= 0 || len(c.Median.Points) != len(offeredLoads) || len(c.Rounds) != 2 {
			t.Errorf("%+v", c)
		}
		ran = append(ran, c.Mode)
	}
	if got := strings.Join(ran, " "); got != "bare sync-pool actor actor-try bare sync-pool actor" {
		t.Errorf("the modes were %q", got)
	}
	chart, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := xml.Unmarshal(chart, new(struct{})); err != nil || strings.Count(string(chart), "<polyline") != len(ran) {
		t.Errorf("error %v in the chart %s", err, chart)
	}
}

func TestOverloadFindsLostCommits(t *testing.T) {
	target, err := openOverload(t.Context(), smallEnvironment(t), actorMode, opOverloadCommit)
	if err != nil {
		t.Fatal(err)
	}
	defer target.close(t.Context())
	target.services[0] = forgetful{target.services[0]}
	if err := target.operate(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := target.verify(t.Context()); err == nil || !strings.Contains(err.Error(), "0 executions are stored") {
		t.Errorf("got %v", err)
	}
}

func TestOverloadRefusesWhatItWouldIgnore(t *testing.T) {
	for args, want := range map[string]string{
		"-op overload-load,commit":          "separate runs",
		"-op overload-load -mode actor-try": "none of these modes",
		"-op overload-load -best":           "-best does not apply",
		"-op overload-load -callers 1,2":    "a single",
		"-op overload-load -engine null":    "need a database",
	} {
		if code, _, errs := bench(t, strings.Fields(args)...); code != 2 || !strings.Contains(errs, want) {
			t.Errorf("%s: exit status %d: %s", args, code, errs)
		}
	}
}
