//go:build extra

package model

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

func (p *process) defineWorkflow(script rules, opts []fleet.Option) {
	question := flow.Question[payload, string](p.Fleet, "main", "note")
	p.runs = flow.Define(p.Fleet, "main", func(r *flow.Run, in payload) (string, error) {
		shown := journal{"begun"}
		if r.Show(&shown); script.writes && !in.Continued {
			n := "r" + name(in.N)
			r.Exec("row", insert, in.ID, n)
			r.Label("last", n)
			r.Publish("message", "out", message{in.ID, n})
		}
		_, err := flow.Do(r, "work", func(ctx context.Context, _ string) (struct{}, error) {
			return struct{}{}, p.work(ctx, in, name(in.N), name(in.N), fleet.Current(ctx).Attempt)
		}, map[bool]fleet.Option{true: flow.WithSharedCommit()}[script.shared])
		if err != nil {
			return "", err
		}
		shown.Log = "waits"
		switch start := in.step().start(); in.Do {
		case sleep:
			return "slept", flow.Sleep(r, "sleep", timerWait)
		case again:
			next := payloadOf(in.step().next())
			next.Continued = true
			return "", r.ContinueAsNew(next)
		case listen:
			accepted, err := flow.Answer(r, question, timerWait, p.decide)
			if errors.Is(err, flow.ErrTimeout) {
				shown.Log = "timeout"
				err = flow.Sleep(r, "for ever", 24*time.Hour)
			}
			return "accepted " + name(accepted.N), err
		case ask:
			reply, err := flow.Call(r, "call", p.child(), "chosen/"+start.id, payloadOf(start)).Await()
			if errors.Is(err, flow.ErrCancelled) {
				return "", err
			} else if err == nil && reply != name(in.N) {
				return "", fmt.Errorf("the reply is %v", reply)
			}
			return "got " + answerOf(nil, err), nil
		case spawn:
			child := p.spawn(r, script, start)
			if script.races {
				return race(r, child, &shown)
			}
			return endOf(child.Await())
		}
		return "worked", nil
	}, opts...)
}

func (p *process) spawn(r *flow.Run, script rules, start step) *flow.Future[any] {
	if script.chosen {
		return flow.SpawnAs(r, "child", p.child(), "chosen/"+start.id, payloadOf(start))
	}
	return flow.Spawn(r, "child", p.child(), payloadOf(start))
}

// race waits for a child, and shows whether a deadline has come first.
func race(r *flow.Run, child *flow.Future[any], shown *journal) (string, error) {
	prefix := ""
	for i := range flow.AsTheyEnd[flow.Awaitable](r, "next", child, flow.After(r, "deadline", timerWait)) {
		if i == 0 {
			break
		}
		prefix, shown.Log = late, late
	}
	end, err := endOf(child.Await())
	return extend(prefix, end), err
}

func endOf(_ any, err error) (string, error) {
	switch {
	case errors.Is(err, flow.ErrCancelled):
		return "", err
	case errors.Is(err, flow.ErrTaken):
		return "taken", nil
	case err != nil:
		return failed, nil
	}
	return done, nil
}

func (p *process) decide(in payload) (string, error) {
	switch {
	case p.stage.isMended(in.ID, name(in.N)):
	case in.Do == reject:
		return "", fleet.Reject("refused", "not this one")
	case in.Do == fatal:
		return "", errBroken
	}
	return name(in.N), nil
}

// compareRuns checks that Load has what a run has shown last, and that unchanged code fits each run.
func (d *driver) compareRuns() {
	if d.shape != workflow {
		return
	}
	open := false
	for id, in := range d.seen {
		if x := in.Execution; x != nil && !isChild(id) {
			open = open || !x.Status.Finished()
			want := d.stateOf(id, x)
			if strings.HasPrefix(want, late) {
				want = late
			} else if x.Status == store.StatusDone {
				want = "waits"
			}
			if shown, now, err := flow.Load[journal](d.ctx, d.client.runs, id); err == nil && now.Status != fleet.StatusQueued && shown.Log != want {
				check(fmt.Errorf("%s shows %q, not %q", id, shown.Log, want))
			} else {
				check(err)
			}
		}
	}
	if !open {
		return
	}
	if findings := get(flow.Check(d.ctx, d.client.runs)); len(findings) > 0 {
		check(fmt.Errorf("the code is unchanged, and Check finds %v", findings))
	}
}
