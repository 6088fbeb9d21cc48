package flow_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestContinuedRunKeepsMessagesCallersAndParent(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		job := fleet.Job(f.Fleet, "job", func(_ context.Context, text string) (string, error) { return text[:1], nil })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, story string) (string, error) {
			r.Finally("end", s.undo)
			r.Undo("never", s.undo)
			if story == "" {
				_ = flow.Sleep(r, "gather", time.Minute)
			}
			text, err := flow.Expect(r, note).Await()
			if text == "" {
				return story, err
			}
			r.Show(story)
			letter, err := flow.SpawnAs(r, "job", job, "j", text).Await()
			return "", errors.Join(err, r.ContinueAsNew(story+letter))
		}, flow.WithJournalLimit(6, 0))
		parent := flow.Define(f.Fleet, "parent", func(r *flow.Run, _ string) (string, error) { return flow.SpawnAs(r, "w", w, "x", "").Await() })
		startRun(t, parent, "p", "")
		f.Wait()
		for _, text := range []string{"a" + bulky, "b", "c" + bulky} {
			sendNote(t, w, "x", text)
		}
		f.Advance(2 * time.Minute)
		want(t, "shown", shown(t, w, "x"), "ab")
		want(t, "entries and children", fmt.Sprint(len(journalOfRun(t, f.Fleet, "x")), f.Execution("x").Children.Len()), "4 0")
		call := w.Call(t.Context(), "x", "joins")
		sendNote(t, w, "x", "d")
		sendNote(t, w, "x", "")
		want(t, "the caller", outcomeOf(call.Await(t.Context())), "abcd")
		wantResult(t, parent, "p", "abcd")
		s.want(t, strings.TrimSpace(strings.Repeat("end#undo ", 5)))
		want(t, "distinct keys", len(slices.Compact(slices.Sorted(slices.Values(s.keys)))), 5)
	})
}

func TestCancelFollowsAContinuedRun(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		waits := flow.Define(f.Fleet, "waits", func(r *flow.Run, _ int) (string, error) { return flow.Expect(r, note).Await() })
		job := fleet.Job(f.Fleet, "job", func(context.Context, int) (int, error) { return 0, nil })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, round string) (string, error) {
			if r.Undo("round"+round, s.undo); round == "" {
				for range 2 { // so that the children are in rows
					_, _ = flow.SpawnAs(r, "job", job, "j", 0).Await()
				}
				flow.SpawnAs(r, "child", waits, "c", 0)
			} else if _, err := flow.SpawnAs(r, "child", waits, "c", 0).Await(); errors.Is(err, flow.ErrTaken) {
				_, _ = flow.Expect(r, note).Await()
			}
			return "", r.ContinueAsNew(round + "+") // whatever has happened
		})
		startRun(t, w, "x", "")
		f.Wait()
		cancelRun(t, f.Fleet, "x")
		f.Wait()
		wantRunError(t, w, "x", flow.ErrCancelled, "")
		want(t, "the child of the first round", f.Execution("c").Status, store.StatusCancelled)
		s.want(t, "round+#undo")
	})
}

func TestCheckTellsWhatNewCodeWouldDo(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		code := func(edited bool) func(*flow.Run, string) (string, error) {
			return func(r *flow.Run, edit string) (string, error) {
				if !edited {
					edit = ""
				}
				if strings.HasPrefix(edit, "added") {
					r.Exec("book", insert, "never")
					_, _ = flow.Do(r, "check", s.do)
					_ = flow.Sleep(r, "nap", time.Second)
				}
				switch edit {
				case "renamed":
					_, _ = flow.Do(r, "charge", s.do)
				case "type", "added and type":
					_, _ = flow.Do(r, "pay", nothing)
				case "panic":
					panic("oops")
				default:
					_, _ = flow.Do(r, "pay", s.do)
				}
				text, err := flow.Expect(r, note).Await()
				if edit == "ahead" {
					_, _ = flow.Do(r, "ship", s.do)
				}
				return text, err
			}
		}
		f, w, stop := deployLenient(t, eng, code(false))
		for _, edit := range []string{"added", "added and type", "ahead", "none", "panic", "renamed", "type"} {
			startRun(t, w, edit, edit)
		}
		startRun(t, w, "finished", "type")
		sendNote(t, w, "finished", "")
		until(t, "the waits", func() bool { return count(t, f, "quorate_inbox") == 0 })
		stop()
		findings, err := flow.Check(t.Context(), w)
		want(t, "the same code", fmt.Sprint(findings, err), "[] <nil>")

		findings, err = flow.Check(t.Context(), flow.Define(open(t, eng), "w", code(true)))
		must(t, err)
		var got []string
		for _, found := range findings {
			got = append(got, fmt.Sprint(found.ID, found.Anew, found.Err != nil))
		}
		want(t, "findings", strings.Join(got, ", "), "added[book check nap] false, added and type[book check nap] true, panic[] true, renamed[charge] false, type[] true")
		want(t, "steps and events", fmt.Sprint(len(s.calls()), count(t, f, "quorate_inbox")), "8 0")
		if _, err := flow.Check(t.Context(), fleet.NewMethod[string, string](f, "w", fleet.Start)); !errors.Is(err, store.ErrInvalid) {
			t.Error(err)
		}
	})
}

// The message is in the journal, and its event waits for another attempt, when a replayed event lets the run go on.
func TestContinuedRunGetsNoMessageTwice(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		bid := flow.Question[int, int](f, "w", "bid")
		w := flow.Define(f, "w", func(r *flow.Run, first string) (string, error) {
			if first != "" {
				again, _ := flow.Receive(r, note, 40*time.Second)
				return first + again, nil
			}
			_, _ = flow.Answer(r, bid, time.Hour, double)
			text, _ := flow.Expect(r, note).Await()
			_, _ = flow.Do(r, "step", nothing)
			r.Exec("book", insert, text)
			return "", r.ContinueAsNew(text)
		}, fleet.WithRetryPause(20*time.Second))
		run(t, f)
		startRun(t, w, "x", "")
		for _, n := range []int{13, 1} {
			_, _ = bid.Call(t.Context(), "x", n).Await(t.Context())
		}
		sendNote(t, w, "x", "once")
		time.Sleep(2 * time.Second)
		createLedger(t, f, "")
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		must(t, f.Replay(t.Context(), parked[0].Seq))
		wantResult(t, w, "x", "once")
	})
}
