//go:build extra

package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"html"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"path"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// watch is a fleet in fake time, and the ways in which somebody on call looks at it.
type watch struct {
	*testing.T
	*fleet.Fleet
	db engine.Source
	ui *monitor.Handler
}

// onWatch runs a fleet with what define gives it.
func onWatch(t *testing.T, define func(*fleet.Fleet), test func(w *watch)) {
	t.Parallel()
	faketime.Test(t, func(t *testing.T) {
		w := &watch{T: t}
		eng, err := sqlite.File(":memory:")(t.Context())
		w.ok(err)
		defer func() { w.ok(eng.Close()) }()
		w.db = func(context.Context) (engine.Engine, error) { return leftOpen{eng}, nil }
		w.Fleet, err = fleet.Open(t.Context(), w.db, fleet.WithLogger(slog.New(slog.DiscardHandler)))
		w.ok(err)
		define(w.Fleet)
		w.ui, err = monitor.New(w.Fleet, monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Read }))
		w.ok(err)
		ctx, stop := context.WithCancel(t.Context())
		ended := make(chan error)
		go func() { ended <- w.Fleet.Run(ctx) }()
		defer func() {
			stop()
			<-ended
			w.ok(errors.Join(w.ui.Close(), w.Close(context.Background())))
		}()
		test(w)
	})
}

type leftOpen struct{ engine.Engine }

func (leftOpen) Close() error { return nil }

func (w *watch) ok(err error) {
	if w.Helper(); err != nil {
		w.Fatal(err)
	}
}

// begin starts n executions, whose input is their number.
func (w *watch) begin(definition, prefix string, n int) {
	sent := make([]*actor.DoneFuture, n)
	for i := range n {
		sent[i] = w.Send(w.Context(), definition, fmt.Sprint(prefix, i), fleet.Start, map[string]int{"N": i})
	}
	// Events for different executions can be stored in any order, so the last future does not cover the others.
	_, err := actor.AwaitAll(w.Context(), sent...)
	w.ok(err)
}

type numbered struct{ N int }

var tagsAndSpace = regexp.MustCompile(`(<[^>]*>|\s)+`)

// says checks what a command prints, or a page if it begins with ?, or the metrics. A ! goes before what must be missing.
func (w *watch) says(view string, want ...string) {
	w.Helper()
	var text string
	switch answer := httptest.NewRecorder(); {
	case view == "metrics":
		newMetrics(w.Fleet).ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/", nil))
		text = answer.Body.String()
	case view[0] == '?':
		w.ui.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/"+view, nil))
		text = html.UnescapeString(tagsAndSpace.ReplaceAllString(answer.Body.String(), " ")) + answer.Body.String()
	default:
		var out bytes.Buffer
		c := &call{Context: w.Context(), self: "quorate", in: strings.NewReader(""), out: &out, stdout: &out, stderr: &out, progress: newProgress(&out)}
		defer c.progress.hide()
		args, err := c.parse(strings.Fields(view))
		w.ok(err)
		k, err := findCommand(args[0])
		w.ok(err)
		c.name, c.args = k.name, args[1:]
		w.ok(errors.Join(k.check(&c.flags, c.args), c.openSource(w.db)))
		err = errors.Join(c.record(k.run(c)), c.close())
		text = fmt.Sprint(out.String(), "error: ", err)
	}
	for _, pattern := range want {
		if pattern, missing := strings.CutPrefix(pattern, "!"); regexp.MustCompile(pattern).MatchString(text) == missing {
			w.Errorf("%s: want %s (missing: %v) in\n%.2500s", view, pattern, missing, text)
		}
	}
}

func stepOf(err func() error) func(context.Context, string) (int, error) {
	return func(context.Context, string) (int, error) { return 0, err() }
}

func TestAnOutageUnderStepsShows(t *testing.T) {
	testkit.Slow(t)
	n := testkit.Size(120, 5000)
	var mended atomic.Bool
	onWatch(t, func(f *fleet.Fleet) {
		order := flow.Define(f, "order", func(r *flow.Run, in numbered) (int, error) {
			if _, err := flow.Do(r, "charge", stepOf(func() error {
				if mended.Load() || strings.HasPrefix(r.ID(), "well/") {
					return nil
				}
				return fmt.Errorf("payment %d: connection refused", in.N)
			}), fleet.WithRetryPause(time.Minute), fleet.WithMaxAttempts(25)); err != nil {
				return 0, err
			}
			return 0, flow.Sleep(r, "cool off", 100*time.Hour)
		})
		flow.Define(f, "basket", func(r *flow.Run, in numbered) (int, error) { return flow.Spawn(r, "order", order, in).Await() })
	}, func(w *watch) {
		w.begin("order", "well/", 30)
		w.begin("order", "acme/", n-1)
		w.begin("basket", "basket/", 1)
		time.Sleep(20 * time.Second)
		counted := `(120|1,000\+)`
		w.says("status", `order +- +0 +`+counted+` +0 +(30|1,000\+) `, counted+` runs retrying at charge for 20s, 24 attempts left +quorate jobs -state retrying -definition order`, `connection refused`, `!All is well`)
		w.says("?", words.Thousands(n)+` being retried`, `connection refused runs of order are retrying at charge for 20s, 24 attempts left`, `!executions have this error`)
		w.says("metrics", `quorate_events\{quorate_definition="order",quorate_state="retrying"\} (120|1000)\n`, `quorate_step_failing_seconds\{quorate_definition="order",quorate_step="charge",quorate_state="retrying"\} 20\n`)
		w.says("retrying -by error", words.Thousands(n)+` +order +charge +20s ago +24 +payment #: connection refused\n`, `mend -definition order -step charge -state retrying`)
		w.says("retrying -execution acme/7", `acme/7 +order +charge +20s ago +1 +24 +payment 7`, `!acme/8`)
		w.says("retrying -contains timeout", `no such event`)
		w.says("list -by error", counted+` +held up in order at step "charge": payment #: connection refused`)
		w.says("list -contains REFUSED -prefix acme/11", `acme/11 +order +retrying +charge \(retrying, 24 attempts left\)`)
		w.says("list -step charge -limit all", `acme/118 `, `!well/`)
		w.says("list -state sleeping", `well/29 +order +running +cool off \(sleeping\)`, `!acme/`)
		w.says("show basket/0", `Its child basket/\w+ is held up in order at step "charge": payment 0: connection refused`)
		w.says("steps", `basket +order +awaiting +1 `, `order +charge +retrying +`+counted+` +20s`, `order +cool off +sleeping +30`)
		w.says("?view=steps", `charge payment \d+: connection refused retrying `+counted+` 20s`, `\?definition=order&amp;state=retrying&amp;step=charge&amp;view=executions`)
		w.says("?definition=order&state=retrying&step=charge&view=executions", counted+` executions`, `charge \(retrying, 24 attempts left\)`, `Next page`, `!well/`)
		w.says("?view=executions&state=lost", `there is no state`)

		w.says("suspend acme/0", `error: <nil>`)
		w.says("list -state suspended", `acme/0 +order +suspended +charge `, `!refused`)
		w.says("resume acme/0", `error: <nil>`)
		mended.Store(true)
		w.says("retry-step -yes -definition order -step charge -state retrying", `error: <nil>`)
		time.Sleep(5 * time.Second)
		w.says("status", `All is well`)
		w.says("?", `All is well`)
		w.says("list -by error", `No such execution has an error`)
	})
}

func TestRunsThatFailOrParkShow(t *testing.T) {
	testkit.Slow(t)
	onWatch(t, func(f *fleet.Fleet) {
		for name, opts := range map[string][]fleet.Option{"order": nil, "payout": {fleet.WithHalt()}} {
			flow.Define(f, name, func(r *flow.Run, _ numbered) (int, error) {
				return flow.Do(r, "charge", stepOf(func() error { return errors.New("no route") }), append(opts, fleet.WithMaxAttempts(1))...)
			})
		}
		flow.Define(f, "refund", func(r *flow.Run, _ numbered) (bool, error) {
			return flow.Receive(r, flow.Message[bool]("approval"), 100*time.Hour)
		})
	}, func(w *watch) {
		w.begin("order", "o", 4)
		w.begin("payout", "p", 2)
		w.begin("refund", "r", 3)
		time.Sleep(3 * time.Minute)
		w.says("status", `4 executions failed; 4 of the last 4 that ended have failed`, `2 events parked`)
		w.says("?", `2 parked, 4 failed`)
		w.says("metrics", `quorate_executions_ended\{quorate_definition="order",quorate_state="failed"\} 4\n`)
		w.says("list -step charge", `o3 +order +failed +charge `, `p1 +payout +parked +charge \(parked\)`, `!r0`)
		w.says("steps", `payout +charge +parked +2 +(3m00|2m59)s .*no route`, `refund +approval +receiving +3 +3m00s`)
		w.says("?view=executions&definition=refund&step=approval&state=receiving&order=oldest", `3 executions`)
	})
}

func TestAHungStepShowsWithinSeconds(t *testing.T) {
	var release chan struct{}
	onWatch(t, func(f *fleet.Fleet) {
		release = make(chan struct{})
		flow.Define(f, "order", func(r *flow.Run, _ numbered) (int, error) {
			return flow.Do(r, "charge", stepOf(func() error { <-release; return nil }), fleet.WithTimeout(time.Minute))
		})
		fleet.Job(f, "mail", func(context.Context, numbered) (int, error) { <-release; return 0, nil }, fleet.WithTimeout(5*time.Second))
	}, func(w *watch) {
		w.begin("order", "o", 1)
		time.Sleep(55 * time.Second)
		w.says("status", `All is well`)
		w.begin("mail", "m", 1)
		time.Sleep(8 * time.Second)
		w.says("status", `1 run hung at charge for 1m03s`, `it goes on after its timeout of 1m0s`, `mail +the oldest due event has waited for 8s +quorate mend -definition mail`)
		w.says("?", `1 hung, 1 stuck`, `and ignores its timeout`)
		w.says("show o0", `It is held up in order at step "charge": it goes on after its timeout`)
		w.says("metrics", `quorate_step_runs\{quorate_definition="order",quorate_step="charge",quorate_state="hung"\} 1\n`)
		close(release)
		time.Sleep(5 * time.Second)
		w.says("status", `!hung`)
	})
}

func TestABacklogNamesItsLimit(t *testing.T) {
	testkit.Slow(t)
	onWatch(t, func(f *fleet.Fleet) {
		work := func(ctx context.Context, _ numbered) (int, error) {
			select {
			case <-ctx.Done():
			case <-time.After(50 * time.Second):
			}
			return 0, ctx.Err()
		}
		fleet.Job(f, "report", work, fleet.WithLimit(fleet.Limit{Running: 1, By: path.Dir}))
		fleet.Job(f, "mail", func(context.Context, numbered) (int, error) { return 0, nil }, fleet.WithLimit(fleet.Limit{Rate: 1, Per: 20 * time.Second}))
	}, func(w *watch) {
		w.begin("report", "acme/", 40)
		w.begin("report", "bolt/", 5)
		w.begin("mail", "m", 20)
		time.Sleep(70 * time.Second)
		named := `limits are reached: running by group \("acme"\) with 38 waiting, running by group \("bolt"\) with 3 waiting`
		w.says("status -late 1m", named, `rate per 20s with 1\d waiting`, `!<nil>`)
		w.says("?", named, `!its handler is running`)
		w.says("limits", `acme .*reached, 1 in use, 38 waiting`)
	})
}

func TestAHealthyFleetDoesNotAlarm(t *testing.T) {
	testkit.Slow(t)
	onWatch(t, func(f *fleet.Fleet) {
		fleet.Job(f, "export", func(ctx context.Context, _ numbered) (n int, err error) {
			for ; n < 20 && err == nil; n++ {
				time.Sleep(30 * time.Second)
				err = fleet.Progress(ctx, "page", n)
			}
			return n, err
		})
		flow.Define(f, "order", func(r *flow.Run, in numbered) (int, error) {
			return flow.Do(r, "charge", stepOf(func() error {
				if in.N%10 == 0 {
					return fleet.Permanent(errors.New("card declined"))
				} else if in.N == 1 {
					time.Sleep(8 * time.Minute)
				}
				return nil
			}), fleet.WithTimeout(time.Hour))
		})
	}, func(w *watch) {
		w.begin("export", "e", 1)
		w.begin("order", "o", 50)
		for range 3 {
			time.Sleep(190 * time.Second)
			w.says("status -late 10s", `Nothing is stuck, and few executions have failed lately.\n\norder +5 executions failed`, `error: <nil>`)
			w.says("?", `class="well">Nothing is stuck`, `card declined`)
			w.says("metrics", `!quorate_late_seconds\S+ [1-9]`, `!quorate_step_runs\{`)
		}
		w.says("show e0", `is running since \S+ in process \d+ on [^,]*\.\n`)
		time.Sleep(time.Minute)
	})
}
