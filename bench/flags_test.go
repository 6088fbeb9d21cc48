//go:build extra

package main

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/store/engine"
)

func TestTuningFlags(t *testing.T) {
	db, profile := filepath.Join(t.TempDir(), "my.db"), filepath.Join(t.TempDir(), "mem.out")
	code, out, errs := bench(t, quick("-mode", "sync,actor", "-op", "commit", "-callers", "8", "-json",
		"-db", db, "-durability", "normal", "-max-batch", "1", "-memprofile", profile, "-seed", "7", "-warmup", "0")...)
	if code != 0 {
		t.Fatalf("exit status %d: %s", code, errs)
	}
	var ran []string
	for text := range strings.Lines(out) {
		var l line
		if err := json.Unmarshal([]byte(text), &l); err != nil {
			t.Fatal(err)
		}
		ran = append(ran, l.Mode)
		if l.PerRequest > 1 {
			t.Errorf("%s: %v operations in a request", l.Mode, l.PerRequest)
		}
	}
	if got := strings.Join(ran, " "); got != "sync actor" {
		t.Errorf("modes %q", got)
	}
	for _, path := range []string{db, profile} {
		if info, err := os.Stat(path); err != nil || info.Size() == 0 {
			t.Errorf("%s was not written: %v", path, err)
		}
	}
}

func TestAllModesInMemory(t *testing.T) {
	code, out, errs := bench(t, quick("-mode", "all", "-db", ":memory:", "-op", "load", "-callers", "2", "-json")...)
	if code != 0 || strings.Count(out, "\n") != 5 {
		t.Errorf("exit status %d, want 5 lines: %s\n%s", code, errs, out)
	}
}

func TestWarmupAndDurability(t *testing.T) {
	for _, c := range []struct {
		args        string
		warmup      time.Duration
		synchronous int64
	}{{"-duration 12s", time.Second, 2}, {"-warmup 0 -durability normal", 0, 1}} {
		cfg, err := parseFlags(strings.Fields(c.args), io.Discard)
		if err != nil {
			t.Fatal(err)
		}
		b, err := openBackend(t.Context(), cfg, 0)
		if err != nil {
			t.Fatal(err)
		}
		defer b.Close()
		eng, err := b.open(t.Context(), 0)
		if err != nil {
			t.Fatal(err)
		}
		defer eng.Close()
		res, err := eng.Exec(t.Context(), []engine.Statement{{SQL: "SELECT synchronous FROM pragma_synchronous", Returning: true}})
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := res[0].Row(0)[0].Int(); got != c.synchronous || cfg.warmup != c.warmup {
			t.Errorf("%s: synchronous %d, warm-up %v", c.args, got, cfg.warmup)
		}
	}
}

func TestSeedDecidesTheData(t *testing.T) {
	text := func(seed uint64) string {
		d, err := newDataset(512, seed)
		if err != nil {
			t.Fatal(err)
		}
		return d.text(32)
	}
	if a, again, b := text(1), text(1), text(2); a != again || a == b {
		t.Errorf("seeds 1, 1 and 2 gave %q, %q and %q", a, again, b)
	}
}
