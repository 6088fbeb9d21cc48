//go:build extra && !compared

package metamorphic

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// This file is the operation payout. Its amounts are in the inputs of a job and of a workflow, and in a state. A deployment
// renames their field or moves it into a struct, and the other version always comes back. So each amount has to wait for code that can read it.

const payout kind = "payout"

const (
	metRenamedInput = "an input waits for its field"
	metRenamedState = "a state waits for its field"
)

func init() {
	features[payout] = feature{
		add:     func(*generator) {},
		define:  (*process).definePayouts,
		operate: (*function).payOut,
		use:     (*tenant).sendAmounts,
		inspect: noteWaitForField,
	}
}

func TestRenamedFieldChangesNoResult(t *testing.T) {
	testkit.Slow(t)
	judgeEverywhere(t, judgeRenamed, metRenamedInput, metRenamedState)
}

func judgeRenamed(db engine.Engine, seed uint64, tell func(result)) error {
	g := newGenerator(seed)
	g.insert(operation{kind: payout, name: g.name(string(payout)) + pick(g.Rand, "", moved), final: true})
	return judgeDisturbances(db, g.program, func(c course) []disturbance {
		places := slices.DeleteFunc(c.visits, func(v visit) bool { return !strings.HasPrefix(v.Name, string(payout)) })
		all := []disturbance{
			{name: "a deployment at once", outdated: true},
			{name: "a rolling deployment", mixed: true},
		}
		for i := range all {
			all[i].renames, all[i].flips = true, true
			all[i].defineVersions = only(current, g.workflow)
			all[i].atPoints = map[string]mishap{pick(g.Rand, places...).Name: deployment}
		}
		return all
	}, tell)
}

// These have a second field, since a type that knows none of a value's fields has always been noticed.
type (
	amount struct {
		For   string
		Cents int
	}
	renamedAmount struct {
		For   string
		Total int
	}
	movedAmount struct {
		For   string
		Price struct{ Cents int }
	}
)

// moved ends the name of an operation whose field moves into a struct.
const moved = "-moved"

func (p *process) hasRenamed() bool { return p.renames && p.version == current }

func (p *process) definePayouts(o operation) {
	switch {
	case !p.hasRenamed():
		definePayouts(p, func(a *amount) (*string, *int) { return &a.For, &a.Cents })
	case strings.HasSuffix(o.name, moved):
		definePayouts(p, func(a *movedAmount) (*string, *int) { return &a.For, &a.Price.Cents })
	default:
		definePayouts(p, func(a *renamedAmount) (*string, *int) { return &a.For, &a.Total })
	}
}

func definePayouts[A any](p *process, fields func(*A) (purpose *string, cents *int)) {
	pay := func(ctx context.Context, a A) (string, error) {
		purpose, cents := fields(&a)
		if err := p.pass(ctx, point{Name: *purpose}); err != nil {
			return "", err
		}
		return *purpose, fleet.Exec(ctx, insertEffect, tenantOf(ctx), fmt.Sprint(*purpose, " is ", *cents))
	}
	fleet.Job(p.fleet, "payout", pay)
	flow.Define(p.fleet, "transfer", func(r *flow.Run, a A) (string, error) {
		if err := flow.Sleep(r, "pause", moment); err != nil {
			return "", err
		}
		return flow.Do(r, "pay", func(ctx context.Context, _ string) (string, error) { return pay(ctx, a) })
	})
	fleet.OnCall(fleet.Define[A](p.fleet, "balance"), "deposit", func(ctx context.Context, s *fleet.Step[A], name string) (string, error) {
		purpose, cents := fields(&s.State)
		*purpose, *cents = name, *cents+100
		return pay(ctx, s.State)
	})
}

// payOut enqueues with the type of the version that runs the step.
func (f *function) payOut(o operation) error {
	_, err := flow.Do(f.r, o.name, func(ctx context.Context, _ string) (bool, error) {
		var in any = amount{o.name + " of the run", 700}
		if f.hasRenamed() && strings.HasSuffix(o.name, moved) {
			in = movedAmount{o.name + " of the run", struct{ Cents int }{700}}
		} else if f.hasRenamed() {
			in = renamedAmount{o.name + " of the run", 700}
		}
		return true, fleet.SendTo(ctx, fleet.NewMethod[any, string](f.fleet, "payout", fleet.Start), path.Join(f.tenant, o.name), in)
	})
	return err
}

func (t *tenant) sendAmounts(_ context.Context, o operation) {
	ctx := fleet.Carry(t.ctx, "client", recordClient)
	for _, definition := range []string{"payout", "transfer"} {
		_, err := t.client.Send(ctx, definition, path.Join(t.name, definition), fleet.Start, amount{o.name + " of the " + definition, 500}).Await(ctx)
		t.check(err)
	}
	deposit := fleet.NewMethod[string, string](t.client, "balance", "deposit")
	for n := range 3 {
		name := fmt.Sprint(o.name, " balance ", n)
		_, err := ask(ctx, deposit, t.name+"/balance", name, name)
		t.check(err)
	}
}

func noteWaitForField(w *world, stmts []engine.Statement) {
	for _, s := range stmts {
		for _, arg := range s.Args {
			switch text, _ := arg.Text(); {
			case strings.Contains(text, "knows the stored input"):
				w.meet(metRenamedInput)
			case strings.Contains(text, "rename a field of a state"):
				w.meet(metRenamedState)
			}
		}
	}
}
