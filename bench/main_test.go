//go:build extra

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store/postgres/postgrestest"

	"github.com/quorate/quorate/internal/testing/testkit"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// bench runs the program and returns its exit status and what it printed.
func bench(t *testing.T, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	var out, errs bytes.Buffer
	code = run(context.Background(), args, &out, &errs)
	return code, out.String(), errs.String()
}

// quick keeps a run short: a few milliseconds for each line.
func quick(args ...string) []string {
	return append([]string{"-duration", "4ms", "-rounds", "2", "-ids", "16"}, args...)
}

func TestEveryModeDoesEveryOperation(t *testing.T) {
	testkit.LongOnly(t)
	for _, c := range []struct{ engine, ops, modes string }{
		{"null", "commit,commit-full,load", "sync-pool actor"},
		{"sqlite", "commit,commit-full,load", "sync-pool raw-batch actor"},
		{"rqlite", "commit,commit-full", "sync-pool gorqlite raw-batch actor"},
		{"rqlite", "load", "sync-pool raw-batch actor"},
		{"postgres", "commit,commit-full,load", "sync-pool actor"},
		{"sqlite", "event,event-backlog,event-hot,event-pickup,event-remote", "fleet"},
		{"sqlite", "idle", "cron-ten cron-many"},
		{"sqlite", "timers", "fleet"},
		{"rqlite", "event", "fleet"},
		{"postgres", "event", "fleet"},
	} {
		t.Run(c.engine+" "+c.ops, func(t *testing.T) {
			if c.engine == "postgres" {
				postgrestest.Require(t)
			}
			// Simulated nodes: a real cluster would take its time to start.
			t.Setenv("RQLITED", filepath.Join(t.TempDir(), "none"))
			code, out, errs := bench(t, quick("-engine", c.engine, "-op", c.ops, "-callers", "3", "-json")...)
			if code != 0 {
				t.Fatalf("exit status %d: %s", code, errs)
			}
			got := make(map[string]string)
			for text := range strings.Lines(out) {
				var l line
				if err := json.Unmarshal([]byte(text), &l); err != nil {
					t.Fatalf("%v in %q", err, text)
				}
				got[l.Op] = strings.TrimSpace(got[l.Op] + " " + l.Mode)
				if l.Callers < 1 || l.PerSecond <= 0 || l.Ratio <= 0 || l.P50 <= 0 || l.P50 > l.P99 || l.P99 > l.P999 || l.P999 > l.Max || l.PerRequest <= 0 ||
					len(l.Rounds) != 2 || l.Settings["engine"] == "" || (l.Entries > 0) != (c.engine == "rqlite") {
					t.Errorf("%+v", l)
				}
			}
			for o := range strings.SplitSeq(c.ops, ",") {
				if got[o] != c.modes {
					t.Errorf("%s was done by %q, want %q", o, got[o], c.modes)
				}
			}
		})
	}
}

// A run verifies that the database holds what the futures said.
func TestChannel(t *testing.T) {
	code, out, errs := bench(t, quick("-mode", "channel", "-op", "commit,commit-full,load", "-callers", "3", "-json")...)
	if n := strings.Count(out, `"mode":"channel"`); code != 0 || n != 3 {
		t.Errorf("exit status %d, %d lines, want 3: %s\n%s", code, n, errs, out)
	}
}

func TestContended(t *testing.T) {
	code, out, errs := bench(t, quick("-contended", "-ids", "2", "-callers", "4", "-op", "commit,commit-full", "-json")...)
	if n := strings.Count(out, "\n"); code != 0 || n != 4 || strings.Contains(out, "raw-batch") {
		t.Errorf("exit status %d, %d lines, want 4 without raw-batch: %s\n%s", code, n, errs, out)
	}
}

// twice is a driver that handles each event twice.
type twice struct{ driver }

func (d twice) send(ctx context.Context, due time.Time, e event) error {
	return errors.Join(d.driver.send(ctx, due, e), d.driver.send(ctx, due, e))
}

func TestEventsThatTakeEffectTwiceAreFound(t *testing.T) {
	fleet := modes[len(modes)-1]
	defer func(open func(context.Context, *environment) (target, error)) { fleet.open = open }(fleet.open)
	fleet.open = openEvents(func(ctx context.Context, s *actor.Store, definition string, handle func(*eventState, event)) (driver, error) {
		d, err := openFleet(ctx, s, definition, handle)
		return twice{d}, err
	})
	code, _, errs := bench(t, quick("-op", "event", "-callers", "1")...)
	if code != 1 || !strings.Contains(errs, "bench: fleet, event, 1 callers: verifying: 0 executions have handled their events once") {
		t.Errorf("exit status %d: %s", code, errs)
	}
}

func TestTableAndPage(t *testing.T) {
	path := filepath.Join(t.TempDir(), "report.html")
	code, out, errs := bench(t, quick("-engine", "null", "-callers", "2,1", "-op", "commit,load", "-html", path)...)
	if code != 0 {
		t.Fatalf("exit status %d: %s", code, errs)
	}
	for _, want := range []string{"processors", "ops/s", "p99 ms", "ratio", "\nactor", "\nsync-pool"} {
		if !strings.Contains(out, want) {
			t.Errorf("the table has no %q:\n%s", want, out)
		}
	}
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	wellFormed(t, page)
	for _, want := range []string{"<svg", `class="actor"`, "by callers", "by operations per second", "99th percentile"} {
		if !bytes.Contains(page, []byte(want)) {
			t.Errorf("the page has no %q", want)
		}
	}
	for _, not := range []string{"http:", "https:", "<script", "url(", "@import", "NaN", "Inf"} {
		if bytes.Contains(page, []byte(not)) {
			t.Errorf("the page has %q", not)
		}
	}
}

// wellFormed reads the page as XML: every element is closed, in order.
func wellFormed(t *testing.T, page []byte) {
	t.Helper()
	d := xml.NewDecoder(bytes.NewReader(page))
	d.Entity = xml.HTMLEntity
	elements := 0
	for {
		tok, err := d.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			t.Fatal(err)
		}
		if _, ok := tok.(xml.StartElement); ok {
			elements++
		}
	}
	if elements < 100 {
		t.Errorf("%d elements", elements)
	}
}

func TestUsage(t *testing.T) {
	for args, want := range map[string]string{
		"-engine oracle":       `no engine "oracle"`,
		"-mode turbo":          `no mode "turbo"`,
		"-op delete":           `no operation "delete"`,
		"-callers 0":           `"0" is no number of callers`,
		"-callers 1,x":         `"x" is no number of callers`,
		"-duration 0s":         "have to be positive",
		"-rounds 0":            "have to be positive",
		"-ids 3 -callers 4":    "fewer than the 4 callers",
		"-warmup -1s":          "cannot be negative",
		"-durability off":      "neither full nor normal",
		"-engine null -db x":   "need -engine sqlite",
		"-rtt 2":               `"2" is no time`,
		"-node-rtt 2":          `"2" is no time`,
		"-node-rtt 2ms":        "needs -engine rqlite",
		"-rtt 2ms":             "needs a server",
		"-rtt 0,0 -html x":     "use -svg",
		"-op floor,load":       "in separate runs",
		"-tune-nodes":          "needs -engine rqlite",
		"-op floor -db x":      "their own empty databases",
		"-op floor -state 9":   "-state does not apply",
		"-op floor -waiting 0": "has to be positive",
		"-op steady -rate -1":  "cannot be negative",
		"-fast":                "flag provided but not defined",
		"commit":               `unexpected argument "commit"`,
	} {
		code, out, errs := bench(t, strings.Fields(args)...)
		if code != 2 || out != "" || !strings.Contains(errs, want) {
			t.Errorf("%s: exit status %d, output %q, %q; want %q", args, code, out, errs, want)
		}
	}
	for args, want := range map[string]string{
		"-state 10":               "-state is 10, less than",
		"-engine null -op event":  "no mode of these can do event on null",
		"-op load -mode gorqlite": "no mode of these can do load on sqlite",
	} {
		if code, _, errs := bench(t, strings.Fields(args)...); code != 1 || !strings.Contains(errs, want) {
			t.Errorf("%s: exit status %d, %q; want %q", args, code, errs, want)
		}
	}
	if code, _, errs := bench(t, "-help"); code != 0 || !strings.Contains(errs, "-callers") {
		t.Errorf("-help: exit status %d, %q", code, errs)
	}
}

func TestInterrupt(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	var out bytes.Buffer
	errs := &cancelling{cancel: cancel, at: "round 1"}
	if code := run(ctx, []string{"-engine", "null", "-duration", "1h", "-rounds", "1000000", "-callers", "4"}, &out, errs); code != 1 {
		t.Errorf("exit status %d: %s", code, errs.String())
	}
}

// cancelling cancels when a text has been written to it.
type cancelling struct {
	bytes.Buffer
	cancel func()
	at     string
}

func (c *cancelling) Write(p []byte) (int, error) {
	if bytes.Contains(p, []byte(c.at)) {
		c.cancel()
	}
	return c.Buffer.Write(p)
}

func TestUnreachable(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	errs := &cancelling{cancel: cancel, at: "opening"}
	code := run(ctx, quick("-engine", "rqlite", "-url", "http://user:secret@"+testkit.DeadAddr(t), "-callers", "1"), io.Discard, errs)
	if code == 0 || strings.Contains(errs.String(), "secret") {
		t.Errorf("exit status %d: %s", code, errs.String())
	}
}
