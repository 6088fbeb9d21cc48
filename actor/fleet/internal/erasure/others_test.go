//go:build extra

package erasure_test

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func eraseID(t *testing.T, f *fleet.Fleet, id string) {
	t.Helper()
	surely(t, func() error {
		_, err := f.Erase(t.Context(), id)
		return err
	})
}

// deliverMail starts a publisher, and returns the texts of the messages that waited for it.
func deliverMail(t *testing.T, eng engine.Engine) []string {
	t.Helper()
	var mu sync.Mutex
	var texts []string
	f := open(t, eng)
	f.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
		mu.Lock()
		defer mu.Unlock()
		for _, m := range messages {
			var n note
			if err := m.Data.Decode(&n); err != nil {
				return err
			}
			texts = append(texts, n.Text)
		}
		return nil
	})
	stop := run(t, f)
	until(t, "the mail", func() bool { return count(t, f, "quorate_inbox WHERE definition_id='publisher:mail'") == 0 })
	stop()
	slices.Sort(texts)
	return slices.Compact(texts)
}

func TestMessagesAtASharedIDGoWithTheirOwnParent(t *testing.T) {
	t.Parallel()
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		type order struct{ Child, At, Text string }
		children := map[string]*fleet.Method[note, none]{
			"job": fleet.Job(f, "job", func(ctx context.Context, n note) (none, error) {
				return none{}, fleet.Publish(ctx, "mail", n)
			}),
			"run": flow.Define(f, "run", func(r *flow.Run, n note) (none, error) {
				r.Publish("say", "mail", n)
				return none{}, nil
			}, fleet.WithReuse()),
			"step": flow.Define(f, "step", func(r *flow.Run, n note) (none, error) {
				return flow.Do(r, "say", func(ctx context.Context, _ string) (none, error) {
					return none{}, fleet.Publish(ctx, "mail", n)
				})
			}, fleet.WithReuse()),
		}
		parent := flow.Define(f, "order", func(r *flow.Run, o order) (none, error) {
			return flow.SpawnAs(r, "child", children[o.Child], o.At, note{Text: o.Text}).Await()
		})
		run(t, f)
		var want []string
		for kind, child := range children {
			// The letters are as in TestStrangersAtAChosenIDAreSpared.
			for _, letters := range []string{"ca", "ac", "ba", "ab"} {
				at := kind + "-" + letters
				want = append(want, "bob "+at)
				for _, letter := range letters {
					switch letter {
					case 'a':
						await(t, parent.Call(ctx, "alice/"+at, order{kind, at, "alice"}))
					case 'b':
						await(t, child.Call(ctx, at, note{Text: "bob " + at}))
					case 'c':
						await(t, parent.Call(ctx, "bob/"+at, order{kind, at, "bob " + at}))
					}
				}
			}
		}
		eraseID(t, f, "alice/job-ca")
		erasePrefix(t, f, "alice/")
		slices.Sort(want)
		if got := deliverMail(t, eng); !slices.Equal(got, want) {
			t.Errorf("delivered %q, want %q", got, want)
		}
		wantNone(t, eng, "alice")
	})
}

func TestChildrenOfASharedIDGoWithTheirOwnParent(t *testing.T) {
	t.Parallel()
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		defineTree(f)
		type order struct{ At, Text string }
		middle := fleet.OnCall(fleet.Define[note](f, "middle", fleet.WithReuse()), fleet.Start, func(_ context.Context, s *step, n note) (none, error) {
			s.Spawn("tree", note{n.Text, 1})
			s.Spawn("nobody", n)
			s.Finish("done")
			return none{}, nil
		})
		parent := flow.Define(f, "order", func(r *flow.Run, o order) (none, error) {
			return flow.SpawnAs(r, "child", middle, o.At, note{Text: o.Text}).Await()
		})
		run(t, f)
		for _, o := range []order{{"x", "bob"}, {"x", "alice"}, {"y", "alice"}, {"y", "bob"}} {
			await(t, parent.Call(ctx, o.Text+"/"+o.At, o))
		}
		until(t, "the trees", func() bool { return count(t, f, "executions WHERE definition_id='tree'") == 12 })
		eraseID(t, f, "alice/x")
		erasePrefix(t, f, "alice/")
		trees := count(t, f, "executions WHERE definition_id='tree' AND data LIKE '%bob%'")
		starts := count(t, f, "quorate_inbox WHERE definition_id='nobody' AND event LIKE '%bob%'")
		if trees != 6 || starts != 2 {
			t.Errorf("bob has %d of 6 descendants that have begun, and %d of 2 that wait", trees, starts)
		}
		wantNone(t, eng, "alice")
	})
}

// An earlier release does not note for whom a child at a chosen id has published or spawned.
func TestWhatNamesNoOwnerStaysAndIsReported(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, log := t.Context(), make(lines, 100)
		f := open(t, eng, fleet.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		defineTree(f)
		middle := fleet.OnCall(fleet.Define[note](f, "middle", fleet.WithReuse()), fleet.Start, func(_ context.Context, s *step, n note) (none, error) {
			if s.ID == "publishes" {
				s.Publish("mail", n)
			} else {
				s.Spawn("tree", n)
			}
			s.Finish("done")
			return none{}, nil
		})
		parent := flow.Define(f, "order", func(r *flow.Run, at string) (none, error) {
			name, _, _ := strings.Cut(r.ID(), "/")
			return flow.SpawnAs(r, "child", middle, at, note{Text: name}).Await()
		})
		stop := run(t, f)
		await(t, parent.Call(ctx, "bob/1", "publishes"))
		await(t, parent.Call(ctx, "alice/1", "publishes"))
		await(t, parent.Call(ctx, "bob/2", "spawns"))
		await(t, parent.Call(ctx, "alice/2", "spawns"))
		time.Sleep(time.Second)
		stop()
		_, err := eng.Exec(ctx, []engine.Statement{
			{SQL: `UPDATE quorate_inbox SET event=json_remove(event,'$.meta.quorate_on_behalf_of')`},
			{SQL: `UPDATE executions SET data=json_remove(data,'$.history.quorate_on_behalf_of')`},
		})
		must(t, err)
		_, err = f.ErasePrefix(ctx, "alice/")
		var said string
		for len(log) > 0 {
			said += <-log
		}
		if err != nil || strings.Count(said, "execution=publishes") != 1 || strings.Count(said, "execution=spawns") != 1 {
			t.Errorf("%v; the log has %q", err, said)
		}
		// The child that was stored there names its own children.
		if n := count(t, f, "executions WHERE definition_id='tree'"); n != 1 || count(t, f, "executions WHERE data LIKE '%alice%'") > 0 {
			t.Errorf("%d of the children are left, or alice's is", n)
		}
		if got := deliverMail(t, eng); !slices.Contains(got, "bob") {
			t.Errorf("delivered %q", got)
		}
		_, err = f.Erase(ctx, "spawns")
		if err != nil || count(t, f, "executions WHERE definition_id='tree'") > 0 {
			t.Errorf("the erasure of the id that was named has left a child: %v", err)
		}
	})
}
