//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// This file has the dimensions of the tests in rules_test.go: the kind of work, its state, and the way of acting on it.

var (
	// A parent is a run whose child is in the state. A saga is a parent with an Undo, and a saga-child is its child.
	kindsOfWork = []string{"job", "subject", "tick", "child", "run", "parent", "saga", "saga-child"}
	openStates  = []string{"scheduled", "queued", "running", "retrying", "parked"}
	allStates   = append([]string{"failed", "done", "cancelled"}, openStates...)
)

// A timerTick is a tick without WithHistory. It is not a job and leaves no record, so it has its own tables.
const timerTick = "timer"

const untilPauseIsNoticed = 12 * time.Second

// workScene is a shop with one piece of work.
type workScene struct {
	*shop
	kind, state    string
	definition, id string
	stopWorker     func()
	// fate is the state in which the next attempt leaves the work.
	fate atomic.Value
	// effects has "pay", "refund" and "work" for what has succeeded, and keys has the idempotency key of each attempt.
	effects, keys harness.Lines
}

// forEachWork covers every kind in each state, which takes minutes. Without QUORATE_LONG it covers only the pairs in short.
func forEachWork(t *testing.T, states []string, short string, test func(t *testing.T, kind, state string)) {
	testkit.Slow(t)
	for _, kind := range kindsOfWork {
		for _, state := range states {
			if pair := kind + "/" + state; testkit.Long() || slices.Contains(strings.Fields(short), pair) {
				t.Run(pair, func(t *testing.T) { test(t, kind, state) })
			}
		}
	}
}

func withWork(t *testing.T, name, kind, state string, test func(s *workScene)) {
	t.Run(name, func(t *testing.T) {
		inShop(t, func(shop *shop) {
			s := &workScene{shop: shop, kind: kind, state: state, definition: "work", id: "acme/work"}
			s.stopWorker = s.deploy(s.define)
			if state == "queued" {
				s.must(s.fleet.Pause(s.Context(), "work"))
				time.Sleep(untilPauseIsNoticed)
			}
			s.begin(state)
			if state == "cancelled" {
				s.cli("jobs -definition work -cancel", "Cancelled: 1 job")
				s.settle()
			}
			test(s)
		})
	})
}

func (s *workScene) settle() { time.Sleep(4 * time.Second) }

func (s *workScene) unpause() {
	s.settle()
	if s.state == "queued" {
		s.must(s.fleet.Unpause(s.Context(), "work"))
		time.Sleep(untilPauseIsNoticed)
	}
}

func (s *workScene) isRun() bool { return s.kind == "run" || s.definition == "order" }

func (s *workScene) attempt(ctx context.Context, _ string) (string, error) {
	s.keys.Add(fleet.Current(ctx).Key)
	for s.fate.Load() == "running" {
		select {
		case <-ctx.Done():
			return "", ctx.Err()
		case <-time.After(time.Second):
		}
	}
	switch s.fate.Load() {
	case "scheduled":
		return "", fleet.Again(time.Hour)
	case "retrying", "cancelled":
		return "", errors.New("busy")
	case "parked", "failed":
		return "", fleet.Permanent(errors.New("refused"))
	}
	s.effects.Add("work")
	return "", nil
}

func (s *workScene) define(f *fleet.Fleet) {
	opts := []fleet.Option{fleet.WithRetryPause(time.Hour), fleet.WithTimeout(time.Hour)}
	pay := func(r *flow.Run) {
		_, _ = flow.Do(r, "pay", func(context.Context, string) (int, error) { return s.effects.Tally("pay"), nil })
		if strings.HasPrefix(s.kind, "saga") {
			r.Undo("pay", func(context.Context, string) error { s.effects.Add("refund"); return nil })
		}
	}
	if s.kind == "run" {
		flow.Define(f, "work", func(r *flow.Run, _ string) (string, error) {
			pay(r)
			if s.state == "parked" {
				return flow.Do(r, "work", func(ctx context.Context, key string) (string, error) {
					if s.fate.Load() == "parked" { // A permanent error would fail the run.
						return "", errors.New("refused")
					}
					return s.attempt(ctx, key)
				}, fleet.WithMaxAttempts(1), fleet.WithHalt())
			}
			return flow.Do(r, "work", s.attempt, opts...)
		}, fleet.WithReuse())
		return
	}
	if s.state == "failed" {
		opts = append(opts, fleet.WithoutParking())
	}
	if s.kind == "tick" {
		opts = append(opts, fleet.WithHistory(5))
	}
	if s.kind == "tick" || s.kind == timerTick {
		fleet.Periodic(f, "work", "0 0 1 6 *", func(ctx context.Context, _ time.Time) error {
			_, err := s.attempt(ctx, "")
			return err
		}, opts...)
		return
	}
	work := fleet.Job(f, "work", s.attempt, opts...)
	if s.state == "parked" {
		harness.KeepParked(work)
	}
	flow.Define(f, "order", func(r *flow.Run, in string) (string, error) {
		pay(r)
		return flow.SpawnAs(r, "work", work, "acme/work", in).Await()
	}, fleet.WithReuse())
}

// begin starts the work, each time at the same id.
func (s *workScene) begin(fate string) {
	s.fate.Store(fate)
	ctx := s.Context()
	work := fleet.NewMethod[string, string](s.fleet, "work", fleet.Start)
	order := fleet.NewMethod[string, string](s.fleet, "order", fleet.Start)
	switch s.kind {
	case "job":
		harness.Send(s.T, ctx, work, s.id, "input")
	case "subject", "run":
		receipt, err := work.Enqueue(ctx, "input", fleet.For("ann"), fleet.Under("acme/")).Await(ctx)
		s.must(err)
		s.id = receipt.ID
	case "tick": // This is what the schedule sends, which a pause would keep it from doing.
		s.id = record.TickJobsID("work")
		harness.Send(s.T, ctx, fleet.NewMethod[record.TickInput, struct{}](s.fleet, "work", fleet.Start), s.id, record.TickInput{}, fleet.Unique())
	case timerTick:
		s.id = record.PeriodicID("work")
		s.cli("run-now work", "!quorate:")
	case "child", "saga-child":
		harness.Send(s.T, ctx, order, fleet.NewID(), "input")
	default:
		s.definition, s.id = "order", "acme/order"
		harness.Send(s.T, ctx, order, s.id, "input")
	}
	s.settle()
}

func (s *workScene) jobs(q fleet.JobQuery) []fleet.ListedJob {
	page, err := s.fleet.Jobs(s.Context(), q)
	s.must(err)
	return page.Jobs
}

func (s *workScene) unfinished() int {
	return len(slices.DeleteFunc(s.jobs(fleet.JobQuery{ID: s.id}), func(job fleet.ListedJob) bool { return !job.FinishedAt.IsZero() }))
}

func (s *workScene) count(effect string) int {
	return len(slices.DeleteFunc(s.effects.All(), func(e string) bool { return e != effect }))
}

// hasRepeatedOrUndone reports whether work was done twice, was attempted under two idempotency keys, or was compensated.
func (s *workScene) hasRepeatedOrUndone() bool {
	return s.count("work") > 1 || s.count("pay") > 1 || s.count("refund") > 0 || len(slices.Compact(s.keys.All())) > 1
}

// wayOfActing applies a verb to the work, and returns all that the operator gets to read. It calls meanwhile if a
// confirmation is waiting. It does nothing if the verb is not offered.
type wayOfActing struct {
	name, verbs string
	act         func(s *workScene, verb string, meanwhile func()) string
}

func waysTo(verb string) []wayOfActing {
	return slices.DeleteFunc(slices.Clone(waysOfActing), func(w wayOfActing) bool { return !slices.Contains(strings.Fields(w.verbs), verb) })
}

var waysOfActing = []wayOfActing{
	{"jobs", "cancel delete retry rerun", func(s *workScene, verb string, meanwhile func()) string {
		return s.cliReading(lateYes(meanwhile), "jobs -definition "+s.definition+" -"+verb)
	}},
	{"jobs -yes", "retry rerun", func(s *workScene, verb string, _ func()) string {
		return s.cli("jobs -yes -id " + s.id + " -" + verb)
	}},
	{"CLI by id", "cancel terminate delete retry restart", func(s *workScene, verb string, meanwhile func()) string {
		return s.cliReading(lateYes(meanwhile), verb+" "+s.id)
	}},
	{"CLI by filter", "retry restart", func(s *workScene, verb string, meanwhile func()) string {
		return s.cliReading(lateYes(meanwhile), actionOf(verb)+" -status running,suspended,failed -prefix "+s.id)
	}},
	{"Go by query", "cancel retry", func(s *workScene, verb string, _ func()) string {
		var log harness.Logbook
		f, err := fleet.Open(s.Context(), s.db, log.Option())
		s.must(err)
		act := f.CancelJobs
		if verb == "retry" {
			act = f.RetryJobs
		}
		_, err = act(s.Context(), fleet.JobQuery{ID: s.id})
		s.must(errors.Join(err, f.Close(s.Context())))
		return fmt.Sprint(log.Lines("Warning"))
	}},
	{"Go by id", "cancel", func(s *workScene, _ string, _ func()) string {
		_, err := s.fleet.Cancel(s.Context(), s.definition, s.id).Await(s.Context())
		s.must(err)
		return ""
	}},
	{"list", "cancel delete retry rerun", func(s *workScene, verb string, meanwhile func()) string {
		return s.press("do="+verb+"-list&definition="+s.definition, meanwhile)
	}},
	{"own page", "cancel terminate delete retry rerun restart", func(s *workScene, verb string, meanwhile func()) string {
		id := "id=" + url.QueryEscape(s.id)
		page := s.browse("?" + id)
		if strings.Contains(page, `value="`+actionOf(verb)+`"`) {
			return s.press(id+"&do="+actionOf(verb), meanwhile)
		}
		if row := regexp.MustCompile(`name="job" value="([^"]*)"`).FindStringSubmatch(page); row != nil && strings.Contains(page, verb+"-rows") {
			return s.press(id+"&do="+verb+"-rows&job="+url.QueryEscape(html.UnescapeString(row[1])), meanwhile)
		}
		return ""
	}},
}

func actionOf(verb string) string { return strings.Replace(verb, "retry", "mend", 1) }

// press posts a form, and confirms if the web UI asks.
func (s *workScene) press(form string, meanwhile func()) string {
	page := s.browse(form)
	if !strings.Contains(page, ">Yes, ") {
		return page
	}
	meanwhile()
	return page + s.submit(page, "")
}
