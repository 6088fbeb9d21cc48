//go:build extra

package erasure_test

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// followed waits for the end of the latest job at an id, and returns the entries of all its jobs.
func followed(t *testing.T, f *fleet.Fleet, id string) (texts []string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for _, err := range fleet.Follow[string](ctx, f, id, "") {
		if isErased := errors.Is(err, fleet.ErrDiscarded); !isErased {
			must(t, err)
		}
	}
	in, err := f.Inspect(ctx, id)
	must(t, err)
	for _, e := range in.Stream {
		var text string
		if len(e.Data) > 0 { // else it was erased
			must(t, json.Unmarshal(e.Data, &text))
			texts = append(texts, text)
		}
	}
	return texts
}

// Each id has jobs in the order of its letters: a is alice's child, b is a job of bob's, and c a child of his. A capital
// one runs when alice is erased, and an x before a letter parks that job.
func TestStrangersAtAChosenIDAreSpared(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	ids := []string{"Ab", "Ac", "Ba", "Ca", "ab", "ac", "ba", "aB", "bA", "bab", "xaB", "xbxa", "a"}
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f, erased := t.Context(), open(t, eng), make(chan struct{})
		type order struct {
			At, Text     string
			Hangs, Fails bool
		}
		job := fleet.Job(f, "job", func(ctx context.Context, o order) (string, error) {
			if _, err := fleet.Memo(ctx, "say", func(ctx context.Context, _ string) (string, error) {
				return o.Text, fleet.Emit(ctx, o.Text+strings.Repeat(" ", 2000))
			}); err != nil {
				return "", err
			}
			select {
			case <-erased:
			default:
				if o.Fails {
					return "", fleet.Permanent(errors.New(o.Text))
				} else if o.Hangs {
					return "", fleet.Again(time.Hour)
				}
			}
			return o.Text, nil
		})
		harness.KeepParked(job)
		parent := flow.Define(f, "parent", func(r *flow.Run, o order) (string, error) { return flow.SpawnAs(r, "job", job, o.At, o).Await() })
		run(t, f)
		for place := range 3 {
			for _, id := range ids {
				jobs := strings.SplitAfter(strings.NewReplacer("xa", "xa ", "xb", "xb ", "a", "a ", "b", "b ", "A", "A ", "B", "B ", "C", "C ").Replace(id), " ")
				if place >= len(jobs) || jobs[place] == "" {
					continue
				}
				letter := strings.Trim(jobs[place], "x ")
				o := order{At: id, Text: "bob", Hangs: letter < "a", Fails: jobs[place][0] == 'x'}
				switch strings.ToLower(letter) {
				case "a":
					o.Text = "alice"
					await(t, parent.Send(ctx, "alice/"+id, o))
				case "b":
					await(t, job.Send(ctx, id, o))
				case "c":
					await(t, parent.Send(ctx, "bob/"+id, o))
				}
			}
			time.Sleep(3 * time.Second)
		}
		surely(t, func() error { _, err := f.Erase(ctx, "alice/ab"); return err })
		erasePrefix(t, f, "alice/")
		wantNone(t, eng, "alice")
		if n := count(t, f, "executions WHERE id='a'") + count(t, f, "quorate_streams WHERE execution_id='a'"); n > 0 {
			t.Errorf("%d rows are left of an id that only the child had", n)
		}

		close(erased)
		parked, err := f.Store().Sync().Inbox(ctx, store.InboxQuery{Parked: true, Limit: 10})
		if must(t, err); len(parked) != 1 {
			t.Fatalf("%d events are parked", len(parked))
		}
		surely(t, func() error { return f.Replay(ctx, parked[0].Seq) })
		for _, id := range []string{"Ba", "Ca", "aB", "xaB"} {
			surely(t, func() error { return f.Resume(ctx, id) })
		}
		for _, id := range ids[:len(ids)-1] {
			got, jobs := followed(t, f, id), strings.Count(strings.ToLower(id), "b")+strings.Count(strings.ToLower(id), "c")
			if !slices.Equal(got, slices.Repeat([]string{"bob" + strings.Repeat(" ", 2000)}, jobs)) {
				t.Errorf("the stream of %s is %.5q", id, got)
			}
			if strings.ContainsAny(id, "cC") {
				if text, err := flow.Result(ctx, parent, "bob/"+id); text != "bob" {
					t.Errorf("the other parent at %s got %q, %v", id, text, err)
				}
			}
		}
		wantNone(t, eng, "alice")
	})
}

func TestRunAtASharedIDLeavesNothingAndRevivesNothing(t *testing.T) {
	t.Parallel()
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, eng := t.Context(), f.Store().Sync().Engine()
		defineTree(f.Fleet)
		var ran []string
		child := flow.Define(f.Fleet, "child", func(r *flow.Run, text string) (none, error) {
			r.Label("name", text)
			_, err := flow.Do(r, "say", func(ctx context.Context, _ string) (string, error) {
				ran = append(ran, text)
				return strings.Repeat(text, 400), fleet.Emit(ctx, text)
			})
			if text == "alice" {
				return flow.Spawn(r, "tree", fleet.NewMethod[note, none](f.Fleet, "tree", fleet.Start), note{text, 1}).Await()
			}
			return none{}, err
		}, fleet.WithReuse(), fleet.WithTrace())
		parent := flow.Define(f.Fleet, "parent", func(r *flow.Run, text string) (none, error) {
			return flow.SpawnAs(r, "child", child, "x", text).Await()
		})
		await(t, child.Send(ctx, "x", "cancelled", fleet.At(time.Now().Add(time.Hour))))
		surely(t, func() error { return f.Terminate(ctx, "x") })
		await(t, child.Send(ctx, "x", "bob", fleet.At(time.Now().Add(time.Hour))))
		await(t, parent.Send(ctx, "p", "alice"))
		f.Wait()
		surely(t, func() error { _, err := f.Erase(ctx, "p"); return err })
		wantNone(t, eng, "alice")
		if f.Advance(2 * time.Hour); !slices.Equal(slices.Compact(ran), []string{"alice", "bob"}) {
			t.Errorf("the runs were %q", ran)
		}
	})
}

func TestChildThatRunsBehindAnotherJobIsStopped(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		var running atomic.Bool
		job := fleet.Job(f, "job", func(ctx context.Context, text string) (string, error) {
			if text == "alice" {
				running.Store(true)
				<-ctx.Done()
				running.Store(false)
			}
			return text, nil
		})
		parent := flow.Define(f, "parent", func(r *flow.Run, text string) (string, error) { return flow.SpawnAs(r, "job", job, "x", text).Await() })
		run(t, f)
		await(t, job.Call(ctx, "x", "bob"))
		await(t, parent.Send(ctx, "p", "alice"))
		until(t, "the child", running.Load)
		_, err := f.Erase(ctx, "p")
		must(t, err)
		wantNone(t, eng, "alice")
		if got, _, err := job.Load(ctx, "x"); got != "bob" || running.Load() {
			t.Errorf("the id has %q, %v; the child runs: %t", got, err, running.Load())
		}
	})
}

func TestParentsThatWaitAtAnErasedIDHearOfTheEnd(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		job := fleet.Job(f.Fleet, "job", func(context.Context, none) (none, error) { return none{}, fleet.Again(time.Hour) })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ none) (none, error) { return flow.SpawnAs(r, "job", job, "shared", none{}).Await() })
		f.Send("w", "first", fleet.Start, nil)
		f.Send("w", "second", fleet.Start, nil)
		_, err := f.Erase(t.Context(), "shared")
		must(t, err)
		for _, id := range []string{"first", "second"} {
			if _, err := flow.Result(t.Context(), w, id); !errors.Is(err, flow.ErrCancelled) {
				t.Error(err)
			}
		}
	})
}

// lines is a log that drops what nobody has room for.
type lines chan string

func (l lines) Write(line []byte) (int, error) {
	select {
	case l <- string(line):
	default:
	}
	return len(line), nil
}

func TestEraseSaysWhatMayStayAtAReusedID(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, log := t.Context(), make(lines, 100)
		f := open(t, eng, fleet.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		job := fleet.Job(f, "job", func(ctx context.Context, name string) (string, error) { return name, fleet.Label(ctx, name, "yes") })
		parent := flow.Define(f, "parent", func(r *flow.Run, at string) (string, error) { return flow.SpawnAs(r, "job", job, at, "alice").Await() })
		run(t, f)
		for _, at := range []string{"own", "reused"} {
			_, err := parent.Call(ctx, "alice/"+at, at).Await(ctx)
			must(t, err)
		}
		_, err := job.Call(ctx, "reused", "bob").Await(ctx)
		must(t, err)
		_, err = f.ErasePrefix(ctx, "alice/")
		must(t, err)
		var said string
		for len(log) > 0 {
			said += <-log
		}
		if !strings.Contains(said, "execution=reused") || strings.Contains(said, "execution=own") {
			t.Errorf("the log has %q", said)
		}
	})
}
