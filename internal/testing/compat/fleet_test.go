//go:build extra

package compat_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// journal is the state of an execution: what it has handled, in order.
type journal struct{ Log []string }

type step = fleet.Step[journal]

// program is a fleet whose executions are named after what they wait for in the fixture.
type program struct {
	*fleet.Fleet
	t *testing.T

	mu    sync.Mutex
	mails map[string]string // by the id of the message
}

// startProgram runs the fleet. During an outage some of its handlers fail, and some hang.
func startProgram(t *testing.T, db compat.Database, outage bool) *program {
	p := &program{Fleet: db.Fleet(t, fleet.WithRetryPause(10*time.Second)), t: t, mails: make(map[string]string)}
	fail := func(err error) error {
		if outage {
			return err
		}
		return nil
	}
	hang := func() error {
		if outage {
			<-t.Context().Done()
		}
		return nil
	}
	orders := fleet.Define[journal](p.Fleet, "order", fleet.WithTrace())
	ledgers := fleet.Define[journal](p.Fleet, "ledger", fleet.WithHalt())
	on := func(kind string, handle func(s *step) error) {
		for _, d := range []*fleet.Definition[journal]{orders, ledgers} {
			fleet.On(d, kind, func(_ context.Context, s *step, _ struct{}) error {
				s.State.Log = append(s.State.Log, kind)
				return handle(s)
			})
		}
	}
	on("open", func(s *step) error { s.Label("customer", "ann"); return nil })
	on("close", func(s *step) error { s.Stop("expire"); s.Finish("closed"); return nil })
	on("lose", func(s *step) error { s.Fail(errors.New("parcel lost")); return nil })
	on("soon", func(s *step) error { s.After("expire", time.Minute); return nil })
	on("later", func(s *step) error { s.After("expire", 100*year); return nil })
	on("mail", func(s *step) error { s.Publish("mail", s.State); return nil })
	on("ship", func(s *step) error { s.Spawn("parcel", nil); s.Spawn("pallet", nil); return nil })
	on("work", func(*step) error { return hang() })
	on("charge", func(*step) error { return fail(errors.New("bank busy")) })
	on("refund", func(*step) error { return fail(fleet.Permanent(errors.New("bank refuses"))) })
	on("audit", func(*step) error { return fail(fleet.Permanent(errors.New("books differ"))) })
	fleet.OnTimer(orders, "expire", func(_ context.Context, s *step) error { s.Finish("expired"); return nil })
	for _, name := range []string{"parcel", "pallet"} {
		fleet.On(fleet.Define[journal](p.Fleet, name), fleet.Start, func(_ context.Context, s *step, _ struct{}) error {
			s.Result(map[string]int{name: 1})
			s.Finish("shipped")
			if name == "pallet" {
				return hang()
			}
			return nil
		})
		fleet.OnChild(orders, name, func(_ context.Context, s *step, c fleet.Child) error {
			s.State.Log = append(s.State.Log, c.Result.Raw())
			if s.Running() == 0 {
				s.Finish(fmt.Sprint(len(s.Children()), " shipped"))
			}
			return nil
		})
	}
	p.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
		p.mu.Lock()
		defer p.mu.Unlock()
		for _, m := range messages {
			p.mails[m.ID] = m.Data.Raw()
		}
		return fail(errors.New("mail server down"))
	})
	compat.Run(t, p.Fleet)
	return p
}

func (p *program) send(id, kinds string, opts ...fleet.SendOption) {
	definition := "order"
	if id == "halted" {
		definition = "ledger"
	}
	for kind := range strings.FieldsSeq(kinds) {
		must(p.Send(p.t.Context(), definition, id, kind, nil, opts...).Await(p.t.Context()))(p.t)
	}
}

// await waits until an execution has this log, status and outcome.
func (p *program) await(id, want string) {
	p.t.Helper()
	compat.Await(p.t, want, func() string {
		x, err := p.Store().Sync().Load(p.t.Context(), id)
		if err != nil {
			return err.Error()
		}
		var state journal
		check(p.t, x.Context.Decode(&state))
		return strings.TrimSpace(fmt.Sprintln(state.Log, x.Status, x.Outcome))
	})
}

// awaitInbox waits until the inbox has rows that meet a condition for just these executions.
func (p *program) awaitInbox(condition, want string) {
	p.t.Helper()
	compat.Await(p.t, want, func() string {
		return strings.Join(compat.Texts(p.t, p.Store().Sync().Engine(), "SELECT DISTINCT execution_id FROM quorate_inbox WHERE "+condition+" ORDER BY 1"), " ")
	})
}

func TestRecordFleet(t *testing.T) {
	if !compat.Recording() {
		t.Skip("for make baseline")
	}
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		p := startProgram(t, db, true)
		for _, o := range []struct{ id, kinds, want string }{
			{"done", "open close", "[open close] DONE closed"},
			{"failed", "open lose", "[open lose] FAILED failed"},
			{"timer", "soon", "[soon] RUNNING"},
			{"far-timer", "later", "[later] RUNNING"},
			{"mail", "mail mail close", "[mail mail close] DONE closed"},
			{"parent", "ship", `[ship {"parcel":1}] RUNNING`},
			{"retry", "open charge close", "[open] RUNNING"},
			{"parked", "open refund", "[open] RUNNING"},
			{"halted", "open audit close", "[open] SUSPENDED"},
			{"suspended", "open", "[open] RUNNING"},
			{"cancelled", "open", "[open] RUNNING"},
		} {
			p.send(o.id, o.kinds)
			p.await(o.id, o.want)
		}
		check(t, p.Suspend(t.Context(), "suspended"))
		p.send("suspended", "close")
		p.send("working", "work close")
		p.send("delayed", "close", fleet.At(time.Now().Add(time.Minute)), fleet.Once("key"))
		p.send("cancelled", "work")
		time.Sleep(time.Second) // until the handler hangs
		must(p.Cancel(t.Context(), "order", "cancelled").Await(t.Context()))(t)
		check(t, p.Pause(t.Context(), "report"))
		p.awaitInbox("attempts>0", "halted mail parked retry")
		db.RecordFixture(t, "fleet")
	})
}

func TestFleetOfAReleaseRunsToTheEnd(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachFixture(t, "fleet", func(t *testing.T, f compat.Fixture) {
		finishFleet(t, f.Restore(t))
	})
}

func finishFleet(t *testing.T, db compat.Database) {
	ctx := t.Context()
	p := startProgram(t, db, false)
	p.await("done", "[open close] DONE closed")
	p.await("failed", "[open lose] FAILED failed")
	p.await("timer", "[soon] DONE expired")
	p.await("parent", `[ship {"parcel":1} {"pallet":1}] DONE 2 shipped`)
	p.await("retry", "[open charge close] DONE closed")
	p.await("working", "[work close] DONE closed")
	p.await("delayed", "[close] DONE closed")

	// The rest waits for an operator. The cancellation has overtaken an event, which is a stray now.
	p.awaitInbox("parked=1", "cancelled halted parked")
	p.awaitInbox("1=1", "cancelled far-timer halted parked suspended")
	expect(t, "cancelled", "[cancelled]", ids(t, p.Store().Sync(), store.ListQuery{Status: []store.Status{store.StatusCancelled}}))
	expect(t, "paused", "[report]", must(p.Paused(ctx))(t))
	var reasons []string
	for _, e := range must(p.Parked(ctx, 0, 10))(t) {
		reasons = append(reasons, e.Error)
		if e.ExecutionID == "cancelled" {
			check(t, p.Discard(ctx, e.Seq))
		} else {
			check(t, p.Replay(ctx, e.Seq))
		}
	}
	expect(t, "parked", "[bank refuses books differ "+fleet.ErrStray.Error()+"]", reasons)
	p.await("halted", "[open audit close] DONE closed")
	p.await("parked", "[open refund] RUNNING")
	check(t, p.Resume(ctx, "suspended"))
	p.await("suspended", "[open close] DONE closed")
	p.send("parked", "close")
	p.send("far-timer", "close")
	p.awaitInbox("1=1", "")

	expect(t, "running", "[]", ids(t, p.Store().Sync(), store.ListQuery{DefinitionID: "order", Status: []store.Status{store.StatusRunning}}))
	expect(t, "labelled", "[cancelled done failed halted parked retry suspended]",
		ids(t, p.Store().Sync(), store.ListQuery{Labels: []store.Label{{Name: "customer", Value: "ann"}}}))
	p.mu.Lock()
	defer p.mu.Unlock()
	expect(t, "mails", `[{"Log":["mail","mail"]} {"Log":["mail"]}]`, slices.Sorted(maps.Values(p.mails)))
}

func ids(t *testing.T, s *store.Store, q store.ListQuery) (found []string) {
	for _, it := range must(s.List(t.Context(), q))(t).Items {
		found = append(found, it.ID)
	}
	slices.Sort(found)
	return found
}
