//go:build extra

package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// operation is an operator's action from Go, as a command, and as the form of a button. It may lack any of them.
type operation struct {
	call          func(ctx context.Context, f *fleet.Fleet) (changed int, _ error)
	command, form string
}

// attempt carries out an operation. report returns what the operator is told, and needs a database that answers.
type attempt func(ctx context.Context) (report func() (changed int, _ error))

// ways prepares the attempts of an operation, by the name of the tool.
func (o operation) ways() map[string]func(*testing.T, engine.Engine) attempt {
	ways := make(map[string]func(*testing.T, engine.Engine) attempt)
	if o.call != nil {
		ways["Go"] = o.fromGo
	}
	if o.command != "" {
		ways["CLI"] = o.fromCLI
	}
	if o.form != "" {
		ways["web"] = o.fromWeb
	}
	return ways
}

func (o operation) fromGo(t *testing.T, eng engine.Engine) attempt {
	f := harness.Open(t, eng)
	return func(ctx context.Context) func() (int, error) {
		n, err := o.call(ctx, f)
		return func() (int, error) { return n, err }
	}
}

func (o operation) fromCLI(_ *testing.T, eng engine.Engine) attempt {
	return func(ctx context.Context) func() (int, error) {
		err := runOn(ctx, harness.Borrowed(eng), strings.Fields(o.command)...)
		return func() (int, error) { return countIn(err), err }
	}
}

var (
	earlyEnd      = regexp.MustCompile(`\d+ changed, then it ended early: .*`)
	saysUncertain = regexp.MustCompile(`It may have been applied|more jobs may have changed`)
)

func (o operation) fromWeb(t *testing.T, eng engine.Engine) attempt {
	mayChange := monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Change })
	page, err := monitor.New(harness.Open(t, eng), mayChange, monitor.WithLogger(slog.New(slog.DiscardHandler)))
	harness.Must(t, err)
	t.Cleanup(func() { harness.Must(t, page.Close()) })
	time.Sleep(time.Millisecond) // The page takes a first look.
	ask := func(ctx context.Context, method string, form io.Reader) *httptest.ResponseRecorder {
		r, w := httptest.NewRequestWithContext(ctx, method, "/", form), httptest.NewRecorder()
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		page.ServeHTTP(w, r)
		return w
	}
	return func(ctx context.Context) func() (int, error) {
		// The change of a whole list outlasts its request. Close ends it as the button Stop does.
		stopped := make(chan error, 1)
		isRunning := context.AfterFunc(ctx, func() { stopped <- page.Close() })
		answer := ask(ctx, http.MethodPost, strings.NewReader(strings.ReplaceAll(o.form, "NOW", time.Now().UTC().Format(time.RFC3339Nano))))
		if !isRunning() {
			harness.Must(t, <-stopped)
		}
		return func() (int, error) {
			text := answer.Body.String()
			if answer.Code == http.StatusSeeOther {
				if text = earlyEnd.FindString(ask(t.Context(), http.MethodGet, nil).Body.String()); text == "" {
					return 1, nil
				}
			}
			if answer.Code == http.StatusOK {
				t.Errorf("the answer is neither a result nor an error: %q", text)
			}
			_, problem, _ := strings.Cut(text, "<main>")
			err := errors.New(cmp.Or(problem, text))
			if saysUncertain.MatchString(text) {
				err = errors.Join(err, store.ErrOutcomeUnknown)
			}
			return countIn(err), err
		}
	}
}

var someWereChanged = regexp.MustCompile(`after 1 |1 of 1 executions were changed|1 changed`)

// countIn returns how many changes an operator is told of, where there is one to make.
func countIn(err error) int {
	if err == nil || someWereChanged.MatchString(err.Error()) {
		return 1
	}
	return 0
}

// once adapts a method that makes one change.
func once(call func(context.Context, *fleet.Fleet) error) func(context.Context, *fleet.Fleet) (int, error) {
	return func(ctx context.Context, f *fleet.Fleet) (int, error) {
		if err := call(ctx, f); err != nil {
			return 0, err
		}
		return 1, nil
	}
}

// doTo applies an action to one id with Do, or with DoAll.
func doTo(id string, a fleet.Action, isBulk bool) func(context.Context, *fleet.Fleet) (int, error) {
	return func(ctx context.Context, f *fleet.Fleet) (int, error) {
		named, err := selection.ByIDFor(ctx, f, id, a)
		if err != nil {
			return 0, err
		}
		if isBulk {
			return f.DoAll(ctx, a, []store.Summary{named.Summary})
		}
		return once(func(ctx context.Context, f *fleet.Fleet) error { return f.Do(ctx, a, named.Summary) })(ctx, f)
	}
}

// onExecution is an action on one id, as each tool has it.
func onExecution(a fleet.Action, id string) operation {
	return operation{doTo(id, a, false), string(a) + " -yes " + id, "do=" + string(a) + "&sure=yes&id=" + id}
}

// onJobs is the action of a list of jobs that has only one id. Go has only retries and cancellations.
func onJobs(verb, id, state string) operation {
	o := operation{command: "jobs -yes -raw -" + verb + " -state " + state + " -prefix " + id, form: "do=" + verb + "-list&sure=NOW&state=" + state + "&prefix=" + id}
	method := map[string]func(*fleet.Fleet, context.Context, fleet.JobQuery) (fleet.JobsChanged, error){
		"retry": (*fleet.Fleet).RetryJobs, "cancel": (*fleet.Fleet).CancelJobs,
	}[verb]
	if method != nil {
		o.call = func(ctx context.Context, f *fleet.Fleet) (int, error) {
			changed, err := method(f, ctx, fleet.JobQuery{Prefix: id, RawPrefix: true, States: []fleet.JobState{fleet.JobState(state)}})
			return changed.Count, err
		}
	}
	return o
}

// onEvent replays or discards an event.
func onEvent(verb string, seq int64) operation {
	method := map[string]func(*fleet.Fleet, context.Context, ...int64) error{"replay": (*fleet.Fleet).Replay, "discard": (*fleet.Fleet).Discard}[verb]
	call := once(func(ctx context.Context, f *fleet.Fleet) error { return method(f, ctx, seq) })
	return operation{call, fmt.Sprint(verb, " -yes ", seq), fmt.Sprint("do=", verb, "&sure=yes&seq=", seq)}
}
