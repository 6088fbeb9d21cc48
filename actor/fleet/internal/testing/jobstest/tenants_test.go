//go:build extra

package jobstest

import (
	"context"
	"errors"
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

type invoices = *fleet.Method[none, none]

// byJob returns what defines the job "outer", which starts an invoice.
func byJob(start func(context.Context, invoices) error) func(*fleet.Fleet, invoices) {
	return func(f *fleet.Fleet, m invoices) {
		harness.PlainJob(f, "outer", func(ctx context.Context, _ none) error { return start(ctx, m) })
	}
}

func TestTenantScopesAllThatItsWorkEnqueues(t *testing.T) {
	for name, define := range map[string]func(*fleet.Fleet, invoices){
		"Enqueue":   byJob(func(ctx context.Context, m invoices) error { return errorOf(m.Enqueue(ctx, none{}).Await(ctx)) }),
		"EnqueueTo": byJob(func(ctx context.Context, m invoices) error { return errorOf(fleet.EnqueueTo(ctx, m, none{})) }),
		"Spawn": func(f *fleet.Fleet, m invoices) {
			flow.Define(f, "outer", func(r *flow.Run, _ none) (none, error) { return flow.Spawn(r, "child", m, none{}).Await() })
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

const orderID = "acme/order/7"

// startsOfOrder are the ways in which a tenant's work "outer" starts other work at orderID.
var startsOfOrder = map[string]func(*fleet.Fleet, invoices){
	"Send":   byJob(func(ctx context.Context, m invoices) error { return errorOf(m.Send(ctx, orderID, none{}).Await(ctx)) }),
	"SendTo": byJob(func(ctx context.Context, m invoices) error { return fleet.SendTo(ctx, m, orderID, none{}) }),
	"Step.Send": func(f *fleet.Fleet, _ invoices) {
		fleet.On(fleet.Define[none](f, "outer"), fleet.Start, func(_ context.Context, s *fleet.Step[none], _ none) error {
			s.Send("order", orderID, fleet.Start, nil)
			return nil
		})
	},
	"Call": func(f *fleet.Fleet, m invoices) {
		flow.Define(f, "outer", func(r *flow.Run, _ none) (none, error) { return flow.Call(r, "call", m, orderID, none{}).Await() })
	},
	"SpawnAs": func(f *fleet.Fleet, m invoices) {
		flow.Define(f, "outer", func(r *flow.Run, _ none) (none, error) { return flow.SpawnAs(r, "child", m, orderID, none{}).Await() })
	},
}

// sendOrderTwice starts the order from outside any tenant, and then from the work of acme.
func sendOrderTwice(t *testing.T, f *fleettest.Fleet, order invoices) {
	harness.SendJob(t, order, orderID, none{})
	f.Advance(time.Second)
	outer := fleet.NewMethod[none, none](f.Fleet, "outer", fleet.Start)
	must(t, errorOf(outer.Enqueue(t.Context(), none{}, fleet.Under("acme/")).Await(t.Context())))
	f.Advance(2 * time.Minute)
}

// wantScopeRefused checks that one job is parked for want of Under, and erases it.
func wantScopeRefused(t *testing.T, f *fleettest.Fleet) {
	t.Helper()
	parked, err := f.Parked(t.Context(), 0, 0)
	must(t, err)
	if len(parked) != 1 || !strings.Contains(parked[0].Error, "add Under") {
		t.Errorf("parked: %v, want one job that asks for Under", parked)
	}
	must(t, errorOf(f.ErasePrefix(t.Context(), "acme/")))
}

func TestScopeThatDependsOnTheSenderIsRefused(t *testing.T) {
	for name, define := range startsOfOrder {
		t.Run(name, func(t *testing.T) {
			calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
				mail := newPostman(f)
				order := harness.PlainJob(f.Fleet, "order", func(ctx context.Context, _ none) error { return mail.enqueue(ctx, fleet.Once("order-7")) })
				define(f.Fleet, order)
				sendOrderTwice(t, f, order)
				mail.want(t, 1, "the key is the same")
				wantScopeRefused(t, f)
			})
		})
	}
}

func TestNamedScopeHoldsForEverySender(t *testing.T) {
	for name, define := range startsOfOrder {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				mail := newPostman(f)
				invoice := defineInvoice(f, mail, fleet.Under("acme/"))
				order := harness.PlainJob(f.Fleet, "order", func(ctx context.Context, _ none) error {
					return errorOf(fleet.EnqueueTo(ctx, invoice, none{}))
				})
				define(f.Fleet, order)
				sendOrderTwice(t, f, order)
				mail.want(t, 3, "both invoices have the same key and subjects")
			})
		})
	}
}

func TestScopeDependsOnTheSenderAtAnyDepth(t *testing.T) {
	later := fleet.At(time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC))
	for name, enqueue := range map[string]func(context.Context, *postman) error{
		"Once": func(ctx context.Context, mail *postman) error { return mail.enqueue(ctx, later, fleet.Once("order-7")) },
		"For":  func(ctx context.Context, mail *postman) error { return mail.enqueue(ctx, later, fleet.For("7")) },
		"EnqueueTo": func(ctx context.Context, mail *postman) error {
			return errorOf(fleet.EnqueueTo(ctx, mail.Method, "hello", later, fleet.For("7")))
		},
	} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				mail := newPostman(f)
				child := harness.PlainJob(f.Fleet, "child", func(ctx context.Context, _ none) error { return enqueue(ctx, mail) })
				run := flow.Define(f.Fleet, "run", func(r *flow.Run, _ none) (none, error) { return flow.Spawn(r, "child", child, none{}).Await() })
				order := harness.PlainJob(f.Fleet, "order", func(ctx context.Context, _ none) error {
					return errorOf(fleet.EnqueueTo(ctx, run, none{}))
				})
				startsOfOrder["SendTo"](f.Fleet, order)
				sendOrderTwice(t, f, order)
				if n := harness.Count(t, f.Fleet, "quorate_jobs WHERE definition='mail'"); n != 1 {
					t.Errorf("%d mails are scheduled, want 1", n)
				}
				wantScopeRefused(t, f)
			})
		})
	}
}

// A run that continues, or is restarted, sends a start to its own id.
func TestRunKeepsItsScopeWhenItStartsOver(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, mail := t.Context(), newPostman(f)
		var isMended atomic.Bool
		run := flow.Define(f.Fleet, "run", func(r *flow.Run, round int) (none, error) {
			if round == 0 {
				return none{}, r.ContinueAsNew(1)
			}
			if !isMended.Load() { //quoratevet:ignore it stands for a deploy that fixes the run
				return none{}, errors.New("down")
			}
			return flow.Do(r, "mail", func(ctx context.Context, _ string) (none, error) { return none{}, mail.enqueue(ctx, fleet.Once("7")) })
		})
		receipt, err := run.Enqueue(ctx, 0, fleet.Under("acme/")).Await(ctx)
		must(t, err)
		f.Advance(time.Second)
		isMended.Store(true)
		must(t, f.Do(ctx, fleet.ActionRestart, store.Summary{ID: receipt.ID, DefinitionID: "run", Version: f.Execution(receipt.ID).Version}))
		f.Advance(time.Minute)
		mail.want(t, 1, "the run has its tenant from Under")
	})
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
