//go:build extra

package metamorphic

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// This file is the application's code for actions, jobs and handlers.

const (
	insertEffect = "INSERT INTO effects(tenant,name) VALUES($1,$2)"
	insertLogin  = "INSERT INTO logins(tenant) VALUES($1)"

	pageCount = 3
	moment    = 150 * time.Millisecond
	// longPause is a backoff that outlasts a caller's patience.
	longPause = 4 * time.Second
)

// A task is the input of a job, and what a step or a handler carries out.
type task struct {
	Name    string
	Actions []action
	// Mendable tells that an operator can repair a permanent failure of this code.
	Mendable bool
	// IsChild tells that a parent gets such a failure instead.
	IsChild bool
}

func (t task) at(name string) point { return point{name, t.Mendable, t.IsChild} }

// ledger is the state of a record: what it has handled.
type ledger struct{ Handled []string }

func tenantOf(ctx context.Context) string { return fleet.Carried(ctx, "tenant") }

// perform carries out a task, and lets the world outside know when it begins and ends.
func (p *process) perform(ctx context.Context, t task) (string, error) {
	p.witness(ctx, t.Name)
	if err := p.act(ctx, t, t.Actions, ""); err != nil {
		return "", err
	}
	p.witness(ctx, t.Name)
	return t.Name, p.pass(ctx, t.at(t.Name+" returns"))
}

// act does some actions. suffix tells the pages of a loop apart.
func (p *process) act(ctx context.Context, t task, actions []action, suffix string) error {
	for _, a := range actions {
		if err := p.pass(ctx, t.at("before "+a.Name+suffix)); err != nil {
			return err
		}
		if err := p.do(ctx, t, a, a.Name+suffix); err != nil {
			return err
		}
	}
	return nil
}

func (p *process) do(ctx context.Context, t task, a action, name string) error {
	tenant := tenantOf(ctx)
	switch a.Verb {
	case write:
		return fleet.Exec(ctx, insertEffect, tenant, name)
	case login:
		return fleet.Exec(ctx, insertLogin, tenant)
	case send:
		mail := task{Name: "mail of " + name, Actions: []action{{Verb: write, Name: "mail of " + name}}, Mendable: true}
		return fleet.SendTo(ctx, p.jobs, tenant+"/"+name, mail)
	case label:
		return fleet.Label(ctx, a.Name, tenant)
	case publish:
		return fleet.Publish(ctx, "broker", note{tenant, name})
	case emit:
		return fleet.Emit(ctx, name)
	case linger:
		return rest(ctx, moment)
	case pages:
		return p.turnPages(ctx, t, a)
	case memo:
		_, err := fleet.Memo(ctx, name, func(ctx context.Context, _ string) (string, error) {
			if err := p.act(ctx, t, a.Inner, ""); err != nil {
				return "", err
			}
			return name, p.pass(ctx, t.at(name+" returns"))
		})
		return err
	}
	panic("unknown verb " + a.Verb)
}

func (p *process) turnPages(ctx context.Context, t task, a action) error {
	done, _, err := fleet.Recall[int](ctx, a.Name)
	if err != nil {
		return err
	}
	if err := p.act(ctx, t, a.Heading, headingSuffix(a, done+1)); err != nil {
		return err
	}
	for page := done + 1; page <= pageCount; page++ {
		suffix := fmt.Sprint(" of page ", page)
		if err := p.act(ctx, t, a.Inner, suffix); err != nil {
			return err
		}
		if err := p.pass(ctx, t.at(a.Name+" at the end"+suffix)); err != nil {
			return err
		}
		if err := fleet.Progress(ctx, a.Name, page); err != nil {
			return err
		}
	}
	return nil
}

// headingSuffix ends the names of a heading's actions.
func headingSuffix(loop action, nextPage int) string {
	if loop.Resumes {
		return fmt.Sprint(" in the heading from page ", nextPage)
	}
	return " in the heading"
}

// rest sleeps unless the context ends.
func rest(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (p *process) defineJob() {
	var opts []fleet.Option
	if p.limited {
		opts = append(opts, fleet.WithLimit(fleet.Limit{Running: 1}))
	}
	p.jobs = fleet.Job(p.fleet, "job", p.perform, opts...)
}

// defineRecord defines a record that finishes when it has handled each call, timer and child.
func (p *process) defineRecord() {
	expected := 0
	handled := func(ctx context.Context, s *fleet.Step[ledger], name string) error {
		s.State.Handled = append(s.State.Handled, name)
		slices.Sort(s.State.Handled)
		s.Exec(insertEffect, tenantOf(ctx), "handled "+name)
		if len(s.State.Handled) == expected {
			s.Finish("complete")
		}
		return p.pass(ctx, point{Name: name + " is handled", Mendable: true})
	}
	records := fleet.Define[ledger](p.fleet, "record")
	for _, h := range p.handlers {
		expected++
		if h.timer {
			expected++
		}
		if h.child != nil {
			expected++
		}
		fleet.OnCall(records, h.name, func(ctx context.Context, s *fleet.Step[ledger], _ struct{}) (string, error) {
			if h.timer {
				s.After(h.name, moment)
			}
			if h.child != nil {
				s.Spawn("job", task{Name: "child of " + h.name, Actions: h.child, IsChild: true})
			}
			reply, err := p.perform(ctx, task{Name: h.name, Actions: h.actions, Mendable: true})
			if err != nil {
				return "", err
			}
			return reply, handled(ctx, s, h.name)
		})
		fleet.OnTimer(records, h.name, func(ctx context.Context, s *fleet.Step[ledger]) error {
			return handled(ctx, s, "timer of "+h.name)
		})
	}
	fleet.OnChild(records, "job", func(ctx context.Context, s *fleet.Step[ledger], c fleet.Child) error {
		return handled(ctx, s, c.Result.Raw())
	})
}

// A note is what a program publishes.
type note struct{ Tenant, Name string }

// deliver is the publisher. The broker knows a repeated message by its id.
func (p *process) deliver(_ context.Context, messages []fleet.Message) error {
	for _, m := range messages {
		var n note
		if err := m.Data.Decode(&n); err != nil {
			return err
		}
		p.outside.receive(m.ID, n)
	}
	return nil
}
