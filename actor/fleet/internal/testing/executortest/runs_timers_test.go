//go:build extra

package executortest

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// raceWithMessage starts runs at several phases of the poll, and lets another process send each a note after a delay.
func raceWithMessage(t *testing.T, delay time.Duration, run func(*flow.Run) (string, error)) {
	try(t, func(w *world) {
		m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) { return run(r) })
		sender := fleet.NewMethod[string, string](w.open(), "w", fleet.Start)
		w.run(w.f)
		for i := range 6 {
			id := fmt.Sprint("x", i)
			w.sent(m.Send(w.ctx, id, ""))
			w.sent(flow.Send(w.ctx, m, id, other, "ignored"))
			time.Sleep(delay)
			w.sent(flow.Send(w.ctx, sender, id, note, "paid"))
			w.want(id, w.result(m, id), "paid")
			time.Sleep(2*sec + 77*ms)
		}
	})
}

func TestMessageJustBeforeTimeout(t *testing.T) {
	raceWithMessage(t, 2990*ms, func(r *flow.Run) (string, error) { return flow.Receive(r, note, 3*sec) })
}

func TestMessageBeforeReceiveWithoutTimeout(t *testing.T) {
	raceWithMessage(t, 2990*ms, func(r *flow.Run) (string, error) {
		if err := slowStep(r, 3*sec); err != nil {
			return "", err
		}
		return flow.Receive(r, note, 0)
	})
}

func TestMessageBeforeDeadlineThatPassesInStep(t *testing.T) {
	raceWithMessage(t, 2980*ms, func(r *flow.Run) (string, error) {
		deadline := flow.After(r, "deadline", 2990*ms)
		if err := slowStep(r, 3*sec); err != nil {
			return "", err
		}
		paid := flow.Expect(r, note)
		if i, err := flow.First(r, "race", deadline, paid); i == 0 || err != nil {
			return "expired", err
		}
		return paid.Await()
	})
}

func TestMessageBeforeTimeoutBesideStep(t *testing.T) {
	raceWithMessage(t, 2990*ms, func(r *flow.Run) (string, error) {
		flow.Go(r, "beside", func(context.Context, string) (int, error) { time.Sleep(4 * sec); return 0, nil })
		return flow.Receive(r, note, 3*sec)
	})
}

func TestTimerThatIsDueAtItsCommit(t *testing.T) {
	try(t, func(w *world) {
		type order struct{}
		d := fleet.Define[order](w.f, "order")
		fleet.On(d, "placed", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.After("expire", 2990*ms)
			time.Sleep(3 * sec)
			return nil
		})
		fleet.On(d, "paid", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Finish("paid"); return nil })
		fleet.OnTimer(d, "expire", func(_ context.Context, s *fleet.Step[order]) error { s.Finish("expired"); return nil })
		sender := w.open()
		w.run(w.f)
		for i := range 6 {
			id := fmt.Sprint("x", i)
			w.sent(w.f.Send(w.ctx, "order", id, "placed", nil))
			time.Sleep(2980 * ms)
			w.sent(sender.Send(w.ctx, "order", id, "paid", nil))
			time.Sleep(3*sec + 77*ms)
			w.want(id, w.load(id).Outcome, "paid")
		}
	})
}

func TestLocalEventAfterTimerAfterRemoteEvent(t *testing.T) {
	try(t, func(w *world) {
		m := flow.Define(w.f, "w", func(r *flow.Run, _ string) (string, error) { return drain(r), nil })
		sender := fleet.NewMethod[string, string](w.open(), "w", fleet.Start)
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", ""))
		for range 4 {
			w.sent(flow.Send(w.ctx, m, "x", note, "b", fleet.At(time.Now().Add(2*sec))))
			time.Sleep(1990 * ms)
			w.sent(flow.Send(w.ctx, sender, "x", note, "a"))
			time.Sleep(11 * ms)
			w.sent(flow.Send(w.ctx, m, "x", note, "c"))
		}
		w.want("order", w.result(m, "x"), "abcabcabcabc")
	})
}

func TestTimeoutAndMessagesAcrossDowntime(t *testing.T) {
	try(t, func(w *world) {
		define := func(f *fleet.Fleet) *workflow {
			return flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
				if s, err := flow.Receive(r, note, 20*sec); err == nil {
					return s, nil
				}
				return "expired", nil
			})
		}
		m, next := define(w.f), w.open()
		define(next)
		stop := w.run(w.f)
		w.sent(m.Send(w.ctx, "early", ""))
		w.sent(m.Send(w.ctx, "late", ""))
		time.Sleep(sec)
		stop()
		w.sent(flow.Send(w.ctx, m, "early", note, "paid"))
		time.Sleep(25 * sec)
		w.sent(flow.Send(w.ctx, m, "late", note, "paid"))
		w.run(next)
		w.want("in time", w.result(m, "early"), "paid")
		w.want("too late", w.result(m, "late"), "expired")
	})
}

func TestDebounceWithRemoteSendJustInTime(t *testing.T) {
	try(t, func(w *world) {
		d := fleet.Debounce(w.f, "d", 3*sec, func(_ context.Context, s string) error { w.did.add(s); return nil })
		remote := fleet.NewMethod[string, struct{}](w.open(), "d", fleet.Start)
		w.run(w.f)
		w.sent(d.Send(w.ctx, "x", "0"))
		for i := range 5 {
			time.Sleep(2990 * ms)
			w.sent(remote.Send(w.ctx, "x", fmt.Sprint(i+1)))
		}
		time.Sleep(10 * sec)
		w.want("runs", &w.did, "5")
	})
}

func TestMessagesKeepOrderAcrossRounds(t *testing.T) {
	try(t, func(w *world) {
		m := flow.Define(w.f, "w", func(r *flow.Run, in string) (string, error) {
			if len(in) == 8 {
				return in, nil
			}
			flow.After(r, "abandoned", 1500*ms)
			if err := flow.Sleep(r, "pause", sec); err != nil {
				return "", err
			}
			futures := []*flow.Future[string]{flow.Expect(r, note), flow.Expect(r, other)}
			i, err := flow.First(r, "next", futures[0], futures[1])
			if err != nil {
				return "", err
			}
			s, _ := futures[i].Await()
			return "", r.ContinueAsNew(in + s)
		})
		w.run(w.f)
		w.sent(m.Send(w.ctx, "x", ""))
		for i, s := range "abcdefgh" {
			w.sent(flow.Send(w.ctx, m, "x", []flow.Message[string]{note, note, other}[i%3], string(s)))
			time.Sleep(300 * ms)
		}
		w.want("order", w.result(m, "x"), "abcdefgh")
	})
}

// The other tests of this file prove nothing unless a remote send takes longer than their margins.
func TestRemoteSendWaitsForPoll(t *testing.T) {
	try(t, func(w *world) {
		w.job(w.f)
		remote := fleet.NewMethod[string, string](w.open(), "job", fleet.Start)
		w.run(w.f)
		time.Sleep(2990 * ms)
		w.sent(remote.Send(w.ctx, "x", "ran"))
		time.Sleep(25 * ms)
		if w.did.String() != "" {
			w.Skip("the send was noticed at once")
		}
	})
}
