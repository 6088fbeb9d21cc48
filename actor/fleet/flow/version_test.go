package flow_test

import (
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type textCode = func(*flow.Run, string) (string, error)

// deployVersion runs a process with the code of a workflow, which serves some versions.
func deployVersion(t *testing.T, eng engine.Engine, code textCode, current int, others ...int) (f *fleet.Fleet, w *textFlow, stop func()) {
	f = open(t, eng)
	w = flow.Define(f, "w", code, flow.WithVersion(current, others...))
	return f, w, run(t, f)
}

// tellVersion waits for a note, and then does what that says.
func tellVersion(r *flow.Run, in string) (string, error) {
	in += fmt.Sprint(r.Version())
	switch text, err := flow.Expect(r, note).Await(); text {
	case "again":
		return "", r.ContinueAsNew(in)
	case "fail":
		return "", errSoldOut
	default:
		return in, err
	}
}

func wantWaitForCode(t *testing.T, f *fleettest.Fleet, id, reason string) {
	t.Helper()
	f.Wait()
	events := f.Waiting(id)
	if len(events) == 0 || events[0].Parked || !strings.Contains(events[0].Error, reason) {
		t.Fatalf("the events of %s: %v; want one that waits with %q", id, events, reason)
	}
}

func TestRunKeepsItsVersionUntilItBeginsAgain(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", tellVersion)
		startRun(t, w, "early", "")
		f.Deploy()
		flow.Define(f.Fleet, "w", tellVersion, flow.WithVersion(1, 0))
		for _, id := range []string{"kept", "continued", "restarted", "back"} {
			startRun(t, w, id, "")
		}
		sendNote(t, w, "restarted", "fail")

		f.Deploy()
		flow.Define(f.Fleet, "w", tellVersion, flow.WithVersion(2, 1, 0))
		startRun(t, w, "new", "")
		sendNote(t, w, "continued", "again")
		sendNote(t, w, "early", "again")
		failed := store.Summary{ID: "restarted", DefinitionID: "w", Version: f.Execution("restarted").Version}
		must(t, f.Do(t.Context(), fleet.ActionRestart, failed))

		f.Deploy()
		flow.Define(f.Fleet, "w", tellVersion, flow.WithVersion(0, 1, 2))
		sendNote(t, w, "back", "again")
		f.Wait()
		for id, want := range map[string]string{"early": "02", "kept": "1", "continued": "12", "restarted": "2", "new": "2", "back": "10"} {
			sendNote(t, w, id, "")
			wantResult(t, w, id, want)
		}
	})
}

func TestProcessesShareRunsByVersion(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		only := func(version int) textCode {
			return func(r *flow.Run, in string) (string, error) {
				if r.Version() != version {
					t.Errorf("the code of version %d gets a run of version %d", version, r.Version())
				}
				return tellVersion(r, in)
			}
		}
		const runs = 8
		f, w, _ := deployVersion(t, eng, only(1), 1)
		for i := range runs {
			startRun(t, w, fmt.Sprint(i), "")
		}
		until(t, "the starts", func() bool { return count(t, f, "quorate_inbox") == 0 })
		deployVersion(t, eng, only(2), 2)
		time.Sleep(10 * time.Second) // it takes over half of the runs
		for i := range runs {
			sendNote(t, w, fmt.Sprint(i), "")
		}
		for i := range runs {
			wantResult(t, w, fmt.Sprint(i), "1")
		}
	})
}

func TestRunOfAVersionThatIsNotServed(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", tellVersion)
		startRun(t, w, "x", "")
		startRun(t, w, "y", "")
		f.Deploy()
		w = flow.Define(f.Fleet, "w", tellVersion, flow.WithVersion(1))
		const reason = "version 0 is not served; deploy its code with flow.WithVersion(1, 0)"
		if found, err := flow.Check(t.Context(), w); len(found) != 2 || !strings.Contains(fmt.Sprint(found[0].Err), reason) {
			t.Errorf("Check finds %v, %v; want both runs with %q", found, err, reason)
		}
		for _, id := range []string{"x", "y"} {
			sendNote(t, w, id, "")
			wantWaitForCode(t, f, id, reason)
		}
		must(t, f.Terminate(t.Context(), "y"))
		until(t, "its message is a stray", func() bool { left := f.Waiting("y"); return len(left) == 1 && left[0].Parked })

		f.Advance(30 * 24 * time.Hour)
		f.Deploy()
		flow.Define(f.Fleet, "w", tellVersion, flow.WithVersion(1, 0))
		f.Wait()
		wantResult(t, w, "x", "0")
	})
}

func TestBadVersionFailsAtDefinition(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		for want, define := range map[string]func(){
			"negative version -1":     func() { flow.Define(f, "w", tellVersion, flow.WithVersion(-1)) },
			"negative version -2":     func() { flow.Define(f, "w", tellVersion, flow.WithVersion(1, -2)) },
			"names version 2 twice":   func() { flow.Define(f, "w", tellVersion, flow.WithVersion(2, 1, 2)) },
			"is only for flow.Define": func() { fleet.Job(f, "job", new(service).do, flow.WithVersion(1)) },
		} {
			func() {
				defer func() {
					if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
						t.Errorf("the panic is %s; want %q", got, want)
					}
				}()
				define()
			}()
		}
		if _, err := fleet.New(f.Store(), flow.WithVersion(1)); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("a fleet with a version: %v; want ErrInvalid", err)
		}
		_, w, _ := deployVersion(t, eng, func(r *flow.Run, _ string) (string, error) {
			return flow.Do(r, "a", new(service).do, flow.WithVersion(2))
		}, 1)
		startRun(t, w, "x", "")
		wantRunError(t, w, "x", fleet.ErrParked, "is only for flow.Define")
	})
}

func TestVersionTakesNoCommitAndNoPlaceInTheJournal(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			return flow.Do(r, "a", new(service).do, flow.WithSharedCommit())
		}, flow.WithVersion(3), flow.WithJournalLimit(1, 0))
		run(t, f)
		startRun(t, w, "x", "")
		wantResult(t, w, "x", "a")
		in, err := f.Inspect(t.Context(), "x")
		must(t, err)
		if j := in.Journal; j.Version != 3 || len(j.Entries) != 2 || j.Entries[1].Index != 1 || j.Omitted != 0 {
			t.Errorf("the journal is %+v; want version 3, the input and one step", j)
		}
		if in.Execution.Version != 1 {
			t.Errorf("the run took %d commits; want 1", in.Execution.Version)
		}
	})
}

func TestRunsThatWaitForCodeCostNextToNothing(t *testing.T) {
	testkit.Slow(t)
	runs := testkit.Size(100, 2000)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		code := func(r *flow.Run, in string) (string, error) {
			var i time.Duration
			_, _ = fmt.Sscan(r.ID(), &i)
			// They wake one by one, so that they share no requests.
			return in, flow.Sleep(r, "nap", 10*time.Second+30*time.Second*i/time.Duration(runs))
		}
		f, w, stop := deployVersion(t, eng, code, 1)
		for i := range runs {
			w.Send(t.Context(), fmt.Sprint(i), "")
		}
		time.Sleep(5 * time.Second)
		stop()

		var requests atomic.Int64
		counted := &wire.Wire{Engine: eng}
		note := func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			requests.Add(1)
			return send()
		}
		counted.OnRead(note)
		counted.OnWrite(note)
		deployVersion(t, counted, code, 2)
		time.Sleep(time.Minute)
		requests.Store(0)
		time.Sleep(time.Minute)
		rate := float64(requests.Load()) / 60
		t.Logf("%d runs: %.1f requests a second", runs, rate)
		if waiting := count(t, f, "quorate_inbox WHERE error LIKE '%not served%'"); waiting != runs || rate > 5 {
			t.Errorf("%d runs wait, at %.1f requests a second; want %d, at 5 or fewer", waiting, rate, runs)
		}

		deployVersion(t, eng, code, 2, 1)
		time.Sleep(20 * time.Second)
		if done := count(t, f, "executions WHERE quorate_list='DONE'"); done != runs {
			t.Errorf("%d runs are done after their code has come back; want %d", done, runs)
		}
	})
}
