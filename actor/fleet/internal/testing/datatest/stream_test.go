//go:build extra

package datatest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestEachKindOfCodeEmits(t *testing.T) {
	t.Parallel()
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f, other := open(t, eng), open(t, eng)
		var calls atomic.Int64
		// twice fails after its first entry, every other time.
		twice := func(ctx context.Context, name string) error {
			if calls.Add(1)%2 == 1 {
				return errors.Join(fleet.Emit(ctx, name+" lost"), errors.New("busy"))
			}
			return emitAll(ctx, name+" 1", name+" 2")
		}
		handler := fleet.OnCall(fleet.Define[none](f, "record"), "go", func(ctx context.Context, s *fleet.Step[none], _ none) (none, error) {
			s.Finish("done")
			_, err := fleet.Memo(ctx, "once", func(ctx context.Context, _ string) (bool, error) { return true, fleet.Emit(ctx, "memo") })
			return none{}, errors.Join(err, twice(ctx, "handler"))
		})
		job := fleet.Job(f, "job", func(ctx context.Context, _ none) (none, error) { return none{}, twice(ctx, "job") })
		workflow := flow.Define(f, "workflow", func(r *flow.Run, _ none) (none, error) {
			for _, name := range []string{"a", "b"} {
				if _, err := flow.Do(r, name, func(ctx context.Context, _ string) (none, error) { return none{}, twice(ctx, name) }); err != nil {
					return none{}, err
				}
			}
			return none{}, nil
		})
		run(t, f)
		for _, c := range []struct {
			id     string
			method *fleet.Method[none, none]
			lost   int
			want   []string
		}{
			{"handler", handler, 1, []string{"memo", "handler 1", "handler 2"}},
			{"job", job, 1, []string{"job 1", "job 2"}},
			{"workflow", workflow, 2, []string{"a 1", "a 2", "b 1", "b 2"}},
		} {
			near, far := follow(t, f, c.id, ""), follow(t, other, c.id, "") // before there is an execution
			send(t, c.method, c.id, none{})
			all := near.all(t)
			wantData(t, latest(all), c.want...)
			if len(all) != len(c.want)+c.lost || !slices.Equal(all, far.all(t)) || time.Since(all[0].At) > time.Minute {
				t.Fatalf("this process got %v, and another %v", all, far.entries)
			}
			for i, e := range all {
				if rest := follow(t, other, c.id, e.Cursor).all(t); !slices.Equal(rest, all[i+1:]) {
					t.Errorf("behind entry %d: %v", i, rest)
				}
			}
		}
	})
}

func TestStepsSideBySideShareOneOrder(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		workflow := flow.Define(f, "workflow", func(r *flow.Run, _ none) (none, error) {
			for i := range 5 {
				flow.Go(r, fmt.Sprint(i), func(ctx context.Context, key string) (none, error) {
					return none{}, emitAll(ctx, key+"1", key+"2", key+"3")
				})
			}
			return none{}, nil
		})
		run(t, f)
		send(t, workflow, "x", none{})
		all, seen := follow(t, f, "x", "").all(t), make(map[string]int)
		for _, e := range all {
			if seen[e.Key]++; e.Data != fmt.Sprint(e.Key, seen[e.Key]) {
				t.Errorf("%+v", e)
			}
		}
		if len(all) != 15 {
			t.Error(all)
		}
	})
}

func TestStreamGoesOnThroughTheRunsOfAnID(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		say := reusedSpeaker(f)
		stop := run(t, f)
		send(t, say, "x", []string{"a"})
		first := follow(t, f, "x", "").all(t)
		stop()

		send(t, say, "x", []string{"b"})
		r := follow(t, f, "x", first[0].Cursor)
		if time.Sleep(20 * time.Second); r.hasEnded() {
			t.Fatal("the follower has ended while the next run was queued")
		}
		run(t, f)
		wantData(t, r.all(t), "b")
		wantData(t, latest(follow(t, f, "x", "").all(t)), "a", "b")
	})
}

func TestFollowerEndsBesideAParkedStray(t *testing.T) {
	t.Parallel()
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		m := fleet.OnCall(fleet.Define[none](f, "record"), "go", func(context.Context, *fleet.Step[none], none) (none, error) {
			return none{}, nil
		})
		send(t, m, "a", none{})
		harness.Must(t, f.Terminate(t.Context(), "a")) // before its first step
		send(t, m, "a", none{})
		run(t, f)
		follow(t, f, "a", "").wantEnd(t, fleet.ErrDiscarded)
	})
}

func TestFollowerBehindTheBoundIsToldSo(t *testing.T) {
	t.Parallel()
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		say := reusedSpeaker(f)
		run(t, f)
		send(t, say, "x", []string{"old", "large"})
		old := follow(t, f, "x", "").all(t)
		byHand(t, eng, fmt.Sprint("UPDATE quorate_streams SET next_place=", plan.StreamKept+62, " WHERE place=1")) // spares 16 MiB
		send(t, say, "x", []string{"a"})
		until(t, "the third entry", func() bool { return rows(t, f, "x") == 3 })
		send(t, say, "x", []string{"b"})
		until(t, "the trimming", func() bool { return rows(t, f, "x") == 2 })
		if r := follow(t, f, "x", old[0].Cursor); !errors.Is(r.end(t), fleet.ErrGap) || len(r.entries) > 0 {
			t.Errorf("%v, %v", r.entries, r.err)
		}
		wantData(t, follow(t, f, "x", "").all(t), "a", "b")
	})
}

func TestStreamIsBoundedInBytes(t *testing.T) {
	testkit.Slow(t)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		const n, size = 270, 64<<10 - 2
		job := fleet.Job(f, "job", func(ctx context.Context, _ none) (_ none, err error) {
			for i := 0; i < n && err == nil; i++ {
				err = fleet.Emit(ctx, fmt.Sprintf("%0*d", size, i))
			}
			return none{}, err
		})
		run(t, f)
		_, err := job.Call(t.Context(), "x", none{}).Await(t.Context())
		must(t, err)
		all := follow(t, f, "x", "").all(t)
		if len(all) < 250 || len(all) > 256 {
			t.Fatalf("%d entries of 64 KiB are kept", len(all))
		}
		for i, e := range all {
			if got := strings.TrimLeft(e.Data, "0"); got != fmt.Sprint(n-len(all)+i) {
				t.Fatalf("entry %d is %s", i, got)
			}
		}
	})
}

func TestStreamGoesWithItsExecution(t *testing.T) {
	t.Parallel()
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		say := speaker(f, fleet.WithRetention(10*time.Second, 0))
		run(t, f)
		for _, c := range []struct {
			id     string
			remove func()
		}{
			{"deleted", func() {
				x, err := f.Store().Load(ctx, "deleted").Await(ctx)
				must(t, err)
				surely(t, func() error { return f.Store().Sync().Delete(ctx, x) })
			}},
			{"by an earlier release", func() { byHand(t, eng, `DELETE FROM executions WHERE id='by an earlier release'`) }},
			{"expired", func() { until(t, "retention", func() bool { return rows(t, f, "expired") == 0 }) }},
		} {
			send(t, say, c.id, []string{"a", "b"})
			old := follow(t, f, c.id, "").all(t)
			if c.remove(); rows(t, f, c.id) > 0 {
				t.Errorf("%s: the stream is left", c.id)
			}
			send(t, say, c.id, []string{"c", "d", "e"}) // at the same places
			wantData(t, follow(t, f, c.id, "").all(t), "c", "d", "e")
			if r := follow(t, f, c.id, old[0].Cursor); !errors.Is(r.end(t), fleet.ErrGap) || len(r.entries) > 0 {
				t.Errorf("%s: %v, %v", c.id, r.entries, r.err)
			}
		}
	})
}

func TestFollowerWithoutAnEntryHearsOfADeletion(t *testing.T) {
	t.Parallel()
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		d := fleet.Define[none](f, "quiet")
		stay := fleet.OnCall(d, "stay", func(context.Context, *fleet.Step[none], none) (none, error) { return none{}, nil })
		run(t, f)
		r := follow(t, f, "q", "")
		send(t, stay, "q", none{})
		_, _, err := d.Wait(ctx, "q", func(none, *store.Execution) bool { return true })
		must(t, err)
		time.Sleep(10 * time.Second)
		byHand(t, eng, `DELETE FROM executions WHERE id='q'`)
		if err := r.end(t); !errors.Is(err, fleet.ErrGap) {
			t.Error(err)
		}
	})
}

func TestStreamWithoutAnExecutionGoesWithItsEvent(t *testing.T) {
	t.Parallel()
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		job := fleet.Job(f, "job", func(ctx context.Context, end string) (none, error) {
			if err := fleet.Emit(ctx, end); err != nil || end == "done" {
				return none{}, err
			}
			return none{}, fleet.Reject("no", "not now")
		})
		run(t, f)
		parked := func(n int) (entries []store.InboxEntry) {
			until(t, "parked events", func() bool { entries, _ = f.Parked(ctx, 0, 0); return len(entries) == n })
			return entries
		}
		send(t, job, "x", "first")
		surely(t, func() error { return f.Replay(ctx, parked(1)[0].Seq) })
		until(t, "the entry of the second attempt", func() bool { return rows(t, f, "x") == 2 })
		parked(1)
		send(t, job, "x", "second")
		both := parked(2)
		surely(t, func() error { return f.Discard(ctx, both[0].Seq) })
		// A follower ends when it finds the job parked, so each look takes a new one.
		entries := follow(t, f, "x", "").await(t, 1)
		if wantData(t, entries, "second"); rows(t, f, "x") != 3 {
			t.Fatal("the stream has gone while the event waits that wrote to it last")
		}
		surely(t, func() error { return f.Discard(ctx, both[1].Seq) })
		if err := follow(t, f, "x", entries[0].Cursor).end(t); !errors.Is(err, fleet.ErrGap) || rows(t, f, "x") > 0 {
			t.Errorf("after the discard: %v", err)
		}

		if _, err := job.Call(ctx, "y", "rejected").Await(ctx); err == nil || rows(t, f, "y") > 0 {
			t.Errorf("a rejected call has left its stream: %v", err)
		}
		_, err := job.Call(ctx, "z", "done").Await(ctx)
		must(t, err)
		if _, err := job.Call(ctx, "z", "rejected").Await(ctx); err == nil || rows(t, f, "z") != 2 {
			t.Errorf("a rejected call has taken the stream of an execution: %v", err)
		}
	})
}

func TestCancelledCodeEmitsNoMore(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		kept, late := make(chan context.Context, 1), make(chan error, 1)
		job := fleet.Job(f, "job", func(ctx context.Context, _ none) (none, error) {
			kept <- context.WithoutCancel(ctx)
			err := fleet.Emit(ctx, "a")
			<-ctx.Done()
			late <- fleet.Emit(context.WithoutCancel(ctx), "b")
			return none{}, errors.Join(err, ctx.Err())
		})
		run(t, f)
		send(t, job, "x", none{})
		r := follow(t, f, "x", "")
		r.await(t, 1)
		f.Cancel(t.Context(), "job", "x")
		r.wantEnd(t, fleet.ErrDiscarded, "a")
		if err := <-late; !errors.Is(err, fleet.ErrStopped) || !errors.Is(err, engine.ErrNotApplied) {
			t.Errorf("after the cancellation: %v", err)
		}
		if err := fleet.Emit(<-kept, "c"); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("after the job's end: %v", err)
		}
	})
}

func TestBadInputIsRefused(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := fleet.Define[none](f.Fleet, "d")
		fleet.On(d, "stay", func(context.Context, *fleet.Step[none], none) error { return nil })
		fleet.On(d, "go", func(ctx context.Context, _ *fleet.Step[none], _ none) error {
			if err := fleet.Emit(ctx, strings.Repeat("x", 64<<10)); !errors.Is(err, store.ErrTooLarge) {
				t.Errorf("a large value: %v", err)
			}
			for _, v := range []any{func() {}, "\xff", json.RawMessage(strings.Repeat("[", 1000) + strings.Repeat("]", 1000))} {
				if err := fleet.Emit(ctx, v); !errors.Is(err, store.ErrInvalid) {
					t.Errorf("%q: %v", v, err)
				}
			}
			return errors.Join(fleet.Emit(ctx, "a\x00x'00'"), fleet.Emit(ctx, 7))
		})
		f.Send("d", "x", "go", nil)
		if err := fleet.Emit(t.Context(), 1); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("outside of a handler: %v", err)
		}
		for _, bad := range [][2]string{{"", ""}, {"a\x00", ""}, {"x", "7"}, {"x", "-1-0123456789abcdef"}, {"x", "1-0123456789abcdeg"}} {
			if err := follow(t, f.Fleet, bad[0], bad[1]).end(t); !errors.Is(err, store.ErrInvalid) {
				t.Errorf("%q: %v", bad, err)
			}
		}
		r := follow(t, f.Fleet, "x", "")
		if err := r.end(t); err == nil || !strings.Contains(err.Error(), "does not fit string") {
			t.Errorf("a number for a string: %v", err)
		}
		wantData(t, r.entries, "a\x00x'00'")
		f.Send("d", "endless", "stay", nil)
		if err := follow(t, f.Fleet, "endless", "").end(t); err == nil || !strings.Contains(err.Error(), "fleettest") {
			t.Errorf("a stream that never ends: %v", err)
		}
	})
}

func TestFollowerOfTheSameProcessEndsWithTheCommit(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		say := speaker(f)
		run(t, f)
		r := follow(t, f, "x", "")
		_, err := say.Call(t.Context(), "x", []string{"a", "b"}).Await(t.Context())
		must(t, err)
		committed := time.Now()
		if <-r.done; time.Since(committed) > 10*time.Millisecond {
			t.Errorf("the follower has ended %v after the job", time.Since(committed))
		}
		wantData(t, r.all(t), "a", "b")
	})
}

func TestCloseEndsFollowers(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		r := follow(t, f, "x", "")
		time.Sleep(time.Second)
		must(t, f.Close(t.Context()))
		for _, r := range []*reader{r, follow(t, f, "x", "")} {
			if err := r.end(t); !errors.Is(err, store.ErrClosed) {
				t.Error(err)
			}
		}
	})
}

func TestRequestsAreSharedAndNobodyWaitsForASlowFollower(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		const streams, latency = 40, 10 * time.Millisecond
		words := strings.Fields("a b c d e f g h i j k l")
		var appends, polls atomic.Int64
		counting := func(n *atomic.Int64, name string) wire.Hook {
			return func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
				if time.Sleep(latency); wire.Has(stmts, name) {
					n.Add(1)
				}
				return send()
			}
		}
		near, far := &wire.Wire{Engine: eng}, &wire.Wire{Engine: eng}
		f, other := open(t, near), open(t, far)
		say := speaker(f)
		run(t, f)
		time.Sleep(2 * time.Second)
		near.OnWrite(counting(&appends, "append"))
		far.OnRead(counting(&polls, "read stream"))

		var readers []*reader
		var slow []fleet.Entry[string]
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			for e := range fleet.Follow[string](t.Context(), f, "0", "") {
				slow = append(slow, e)
				time.Sleep(time.Second)
			}
		}()
		began := time.Now()
		for i := range streams {
			readers = append(readers, follow(t, other, fmt.Sprint(i), ""), follow(t, other, fmt.Sprint(i), ""))
			say.Send(t.Context(), fmt.Sprint(i), words)
		}
		quick := 0
		for e, err := range fleet.Follow[string](t.Context(), f, "0", "") {
			if must(t, err); time.Since(e.At) <= 2*latency {
				quick++
			}
		}
		for _, r := range readers {
			wantData(t, r.all(t), words...)
		}
		if took := time.Since(began); took > time.Second || quick < len(words)-1 || appends.Load() > 4*int64(len(words)) || polls.Load() > 60 {
			t.Errorf("took %s, with %d requests that append and %d polls; %d entries came within two commits", took, appends.Load(), polls.Load(), quick)
		}
		<-ended
		wantData(t, slow, words...)
	})
}
