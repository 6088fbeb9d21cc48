//go:build extra

package jobstest

import (
	"context"
	"errors"
	"path"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
)

// defineInvoice defines a job that enqueues one mail with a key, and two for subjects. All tenants use the same ones.
func defineInvoice(f *fleettest.Fleet, mail *postman, opts ...fleet.SendOption) *fleet.Method[none, none] {
	return harness.PlainJob(f.Fleet, "invoice", func(ctx context.Context, _ none) error {
		with := func(o fleet.SendOption) []fleet.SendOption {
			return append([]fleet.SendOption{o, fleet.At(time.Now().Add(time.Minute))}, opts...)
		}
		return errors.Join(
			mail.enqueue(ctx, with(fleet.Once("invoice-1"))...),
			mail.enqueue(ctx, with(fleet.For("ann"))...),
			errorOf(fleet.EnqueueTo(ctx, mail.Method, "hello", with(fleet.For("bob"))...)))
	})
}

func TestTenantScopesAllThatItsWorkStarts(t *testing.T) {
	type invoices = *fleet.Method[none, none]
	idBeside := func(id string) string { return path.Dir(id) + "/invoice" }
	byJob := func(start func(context.Context, invoices) error) func(*fleet.Fleet, invoices) {
		return func(f *fleet.Fleet, m invoices) {
			harness.PlainJob(f, "outer", func(ctx context.Context, _ none) error { return start(ctx, m) })
		}
	}
	for name, define := range map[string]func(*fleet.Fleet, invoices){
		"Enqueue":   byJob(func(ctx context.Context, m invoices) error { return errorOf(m.Enqueue(ctx, none{}).Await(ctx)) }),
		"EnqueueTo": byJob(func(ctx context.Context, m invoices) error { return errorOf(fleet.EnqueueTo(ctx, m, none{})) }),
		"Send": byJob(func(ctx context.Context, m invoices) error {
			return errorOf(m.Send(ctx, idBeside(fleet.Current(ctx).ID), none{}).Await(ctx))
		}),
		"SendTo": byJob(func(ctx context.Context, m invoices) error {
			return fleet.SendTo(ctx, m, idBeside(fleet.Current(ctx).ID), none{})
		}),
		"Step.Send": func(f *fleet.Fleet, _ invoices) {
			fleet.On(fleet.Define[none](f, "outer"), fleet.Start, func(_ context.Context, s *fleet.Step[none], _ none) error {
				s.Send("invoice", idBeside(s.ID), fleet.Start, nil)
				return nil
			})
		},
		"Spawn": func(f *fleet.Fleet, m invoices) {
			flow.Define(f, "outer", func(r *flow.Run, _ none) (none, error) { return flow.Spawn(r, "child", m, none{}).Await() })
		},
		"Call": func(f *fleet.Fleet, m invoices) {
			flow.Define(f, "outer", func(r *flow.Run, _ none) (none, error) {
				return flow.Call(r, "call", m, idBeside(r.ID()), none{}).Await()
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				ctx, mail := t.Context(), newPostman(f)
				define(f.Fleet, defineInvoice(f, mail))
				outer := fleet.NewMethod[none, none](f.Fleet, "outer", fleet.Start)
				for _, tenant := range []string{"acme/", "globex/"} {
					must(t, errorOf(outer.Enqueue(ctx, none{}, fleet.Under(tenant)).Await(ctx)))
				}
				f.Advance(time.Second)
				must(t, mail.enqueue(ctx, fleet.Under("acme/"), fleet.Once("invoice-1")))
				must(t, mail.enqueue(ctx, fleet.Under("acme/"), fleet.For("ann")))
				f.Advance(2 * time.Minute)
				mail.want(t, 6, "three for each tenant")
			})
		})
	}
}

func TestEmptyPrefixLeavesTheTenant(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, mail := t.Context(), newPostman(f)
		invoice := defineInvoice(f, mail, fleet.Under(""))
		must(t, errorOf(invoice.Send(ctx, "initech/1", none{}).Await(ctx)))
		f.Advance(time.Second)
		for _, tenant := range []string{"acme/", "globex/"} {
			must(t, errorOf(invoice.Enqueue(ctx, none{}, fleet.Under(tenant)).Await(ctx)))
		}
		f.Advance(2 * time.Minute)
		mail.want(t, 3, "three for all tenants")
		if n := harness.Count(t, f.Fleet, "quorate_jobs WHERE definition='mail' AND id LIKE '%/%'"); n != 0 {
			t.Errorf("%d mails have a prefix", n)
		}
	})
}

func TestTenantDoesNotPassToTheIDsOfOthers(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, mail := t.Context(), newPostman(f)
		invoice := defineInvoice(f, mail)
		outer := harness.PlainJob(f.Fleet, "outer", func(ctx context.Context, _ none) error {
			return errors.Join(fleet.SendTo(ctx, invoice, "globex/1", none{}), fleet.SendTo(ctx, invoice, "acme/1", none{}, fleet.Under("")))
		})
		must(t, errorOf(outer.Enqueue(ctx, none{}, fleet.Under("acme/")).Await(ctx)))
		f.Advance(2 * time.Minute)
		mail.want(t, 3, "neither invoice has a tenant")
	})
}

// Its first attempt may have used the keys and subjects already, without the tenant.
func TestWorkThatRelease013HasStoredKeepsItsScope(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, mail := t.Context(), newPostman(f)
		invoice := defineInvoice(f, mail)
		flow.Define(f.Fleet, "run", func(r *flow.Run, _ none) (none, error) { return flow.Spawn(r, "child", invoice, none{}).Await() })
		must(t, mail.enqueue(ctx, fleet.Once("invoice-1")))
		must(t, mail.enqueue(ctx, fleet.For("ann"), fleet.At(time.Now().Add(time.Minute))))
		for _, definition := range []string{"invoice", "run"} {
			start, err := store.NewEvent(fleet.Start, nil)
			must(t, errors.Join(err, start.Meta.Set("quorate_prefix", "acme/")))
			must(t, errorOf(f.Store().Send(ctx, store.Send{DefinitionID: definition, ExecutionID: "acme/" + fleet.NewID(), Event: start}).Await(ctx)))
		}
		f.Advance(2 * time.Minute)
		mail.want(t, 3, "only EnqueueTo has found its subject free")
		if x := f.Execution(mail.IDFor("acme/", "bob")); x.Status != store.StatusDone {
			t.Errorf("the mail of EnqueueTo is %s", x.Status)
		}
	})
}

func TestErasureRefusesACallerThatHasInheritedThePrefix(t *testing.T) {
	for _, c := range []struct {
		name      string
		hasTenant bool
		opts      []fleet.SendOption
		isRefused bool
	}{
		{"from a chosen id", false, nil, true},
		{"from a tenant", true, nil, true},
		{"for a subject", true, []fleet.SendOption{fleet.For("acme")}, true},
		{"outside a chosen id", false, []fleet.SendOption{fleet.Under("")}, false},
		{"outside a tenant", true, []fleet.SendOption{fleet.Under("")}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
				ctx := t.Context()
				var hasDeletedFiles atomic.Bool
				forget := harness.PlainJob(f.Fleet, "forget", func(ctx context.Context, _ none) error {
					if _, err := f.ErasePrefix(ctx, "acme/"); err != nil {
						return err
					}
					hasDeletedFiles.Store(ctx.Err() == nil)
					return nil
				})
				account := fleet.OnCall(fleet.Define[none](f.Fleet, "account"), fleet.Start, func(ctx context.Context, _ *fleet.Step[none], _ none) (none, error) {
					return none{}, errorOf(fleet.EnqueueTo(ctx, forget, none{}, c.opts...))
				})
				if c.hasTenant {
					must(t, errorOf(account.Enqueue(ctx, none{}, fleet.Under("acme/")).Await(ctx)))
				} else {
					must(t, errorOf(account.Send(ctx, "acme/account", none{}).Await(ctx)))
				}
				f.Advance(time.Minute)

				parked, err := f.Parked(ctx, 0, 0)
				must(t, err)
				namesCure := len(parked) == 1 && strings.Contains(parked[0].Error, `Under("")`)
				hasAccount := harness.Count(t, f.Fleet, "executions WHERE definition_id='account'") == 1
				if namesCure != c.isRefused || hasAccount != c.isRefused || hasDeletedFiles.Load() == c.isRefused {
					t.Errorf("parked: %v, account is left: %t, files are deleted: %t", parked, hasAccount, hasDeletedFiles.Load())
				}
				must(t, errorOf(f.ErasePrefix(ctx, "acme/"))) // The test must leave no failed job.
			})
		})
	}
}

func TestRefusedErasureParksItsRun(t *testing.T) {
	for _, way := range []string{"step", "child"} {
		t.Run(way, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				ctx := t.Context()
				var hasCompensated atomic.Bool
				erase := func(ctx context.Context, _ none) error { return errorOf(f.ErasePrefix(ctx, "acme/")) }
				child := harness.PlainJob(f.Fleet, "erase", erase)
				closing := flow.Define(f.Fleet, "close", func(r *flow.Run, _ none) (none, error) {
					r.Undo("reopen", func(context.Context, string) error { hasCompensated.Store(true); return nil })
					if way == "child" {
						return flow.Spawn(r, "erase", child, none{}).Await()
					}
					return flow.Do(r, "erase", func(ctx context.Context, _ string) (none, error) { return none{}, erase(ctx, none{}) })
				})
				account := harness.PlainJob(f.Fleet, "account", func(ctx context.Context, _ none) error {
					return errorOf(fleet.EnqueueTo(ctx, closing, none{}))
				})
				harness.SendJob(t, account, "acme/account", none{})
				f.Advance(time.Minute)

				parked, err := f.Parked(ctx, 0, 0)
				must(t, err)
				if len(parked) != 1 || !strings.Contains(parked[0].Error, `Under("")`) {
					t.Errorf("parked: %v", parked)
				}
				must(t, errorOf(f.ErasePrefix(ctx, "acme/")))
				f.Advance(time.Minute)
				if n := harness.Count(t, f.Fleet, "quorate_jobs"); n != 0 || hasCompensated.Load() {
					t.Errorf("%d jobs are left, has compensated: %t", n, hasCompensated.Load())
				}
			})
		})
	}
}

func TestWorkThatWasGivenThePrefixErasesItself(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		forget := harness.PlainJob(f.Fleet, "forget", func(ctx context.Context, _ none) error { return errorOf(f.ErasePrefix(ctx, "acme/")) })
		must(t, errorOf(forget.Enqueue(ctx, none{}, fleet.Under("acme/")).Await(ctx)))
		f.Advance(time.Minute)
		if n := harness.Count(t, f.Fleet, "quorate_jobs"); n != 0 {
			t.Errorf("%d jobs are left", n)
		}
	})
}
