package flow_test

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// These tests are about a deployment that changes the fields of an input or a state while work waits.

// The types of a payout's input, before and after a change.
type (
	payout struct {
		To     string
		Amount int
	}
	payoutRenamed struct {
		To    string
		Cents int
	}
	payoutTagged struct {
		To    string
		Cents int `json:"Amount"`
	}
	payoutLonger struct {
		To          string
		Amount, Fee int
	}
	payoutShorter struct{ Amount int }
	payoutPrivate struct {
		To     string
		amount int
	}
)

// paid records the inputs that code has got, as JSON.
type paid struct{ service }

func (p *paid) pay(in any) error {
	text, err := json.Marshal(in)
	return errors.Join(err, p.undo(context.Background(), strings.Repeat(" ", 33)+string(text)))
}

// definePayer defines "pay", whose code gets a T in some way, and returns how to send one that it gets after a minute.
func definePayer[T any](t *testing.T, f *fleettest.Fleet, way string, p *paid) (send func(T)) {
	job := func(_ context.Context, in T) (struct{}, error) { return struct{}{}, p.pay(in) }
	pay := func(r *flow.Run, in T) (struct{}, error) {
		return flow.Do(r, "pay", func(ctx context.Context, _ string) (struct{}, error) { return job(ctx, in) })
	}
	later := []fleet.SendOption{fleet.At(time.Now().Add(time.Minute))}
	var m *fleet.Method[T, struct{}]
	switch way {
	case "job":
		m = fleet.Job(f.Fleet, "pay", job)
	case "event":
		d := fleet.Define[struct{}](f.Fleet, "pay")
		fleet.On(d, "due", func(_ context.Context, _ *fleet.Step[struct{}], in T) error { return p.pay(in) })
		return func(in T) { f.Send("pay", "x", "due", in, later...) }
	case "debounced":
		m, later = fleet.Debounce(f.Fleet, "pay", time.Minute, func(_ context.Context, in T) error { return p.pay(in) }), nil
	case "scheduled run":
		m = flow.Define(f.Fleet, "pay", pay)
	case "message":
		w := flow.Define(f.Fleet, "pay", func(r *flow.Run, _ string) (struct{}, error) {
			_ = flow.Sleep(r, "nap", time.Minute)
			in, _ := flow.Expect(r, flow.Message[T]("due")).Await()
			return pay(r, in)
		})
		return func(in T) {
			_, err := w.Send(t.Context(), "x", "").Await(t.Context())
			must(t, err)
			f.Send("pay", "x", "due", in)
		}
	case "waiting run":
		m, later = flow.Define(f.Fleet, "pay", func(r *flow.Run, in T) (struct{}, error) {
			_ = flow.Sleep(r, "nap", time.Minute)
			return pay(r, in)
		}), nil
	}
	return func(in T) {
		_, err := m.Send(t.Context(), "x", in, later...).Await(t.Context())
		must(t, err)
	}
}

var waysToPay = []string{"job", "event", "debounced", "scheduled run", "waiting run"}

// wantStranded checks that the status of a definition shows one execution that waits for other code.
func wantStranded(t *testing.T, f *fleettest.Fleet, definition, reason string) {
	t.Helper()
	all, err := f.Status(t.Context())
	must(t, err)
	got := all[slices.IndexFunc(all, func(s fleet.Status) bool { return s.DefinitionID == definition })].Stranded
	if got.Runs.N != 1 || !strings.Contains(got.Reason, reason) {
		t.Fatalf("stranded: %+v; want one with %q", got, reason)
	}
	wantWaitForCode(t, f, got.Example, reason)
}

func TestRenamedInputWaits(t *testing.T) {
	testkit.Slow(t)
	for _, way := range waysToPay {
		t.Run(way, func(t *testing.T) {
			fleets(t, func(t *testing.T, f *fleettest.Fleet) {
				var p paid
				definePayer[payout](t, f, way, &p)(payout{"ann", 70})
				f.Wait()
				f.Deploy()
				definePayer[payoutRenamed](t, f, way, &p)
				f.Advance(2 * time.Minute)
				p.want(t, "")
				wantStranded(t, f, "pay", "it has Amount but no Cents")

				f.Deploy()
				definePayer[payoutTagged](t, f, way, &p)
				f.Advance(time.Minute)
				p.want(t, `{"To":"ann","Amount":70}`)
			})
		})
	}
}

func TestRenamedMessageParksItsRun(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var p paid
		definePayer[payout](t, f, "message", &p)(payout{"ann", 70})
		f.Deploy()
		definePayer[payoutRenamed](t, f, "message", &p)
		f.Advance(2 * time.Minute)
		p.want(t, "")

		f.Deploy()
		definePayer[payoutTagged](t, f, "message", &p)
		retryTheParked(t, f)
		p.want(t, `{"To":"ann","Amount":70}`)
	})
}

func TestAddedAndRemovedFieldsRun(t *testing.T) {
	testkit.Slow(t)
	for want, define := range map[string]func(*testing.T, *fleettest.Fleet, string, *paid){
		`{"To":"ann","Amount":70,"Fee":0}`: func(t *testing.T, f *fleettest.Fleet, way string, p *paid) { definePayer[payoutLonger](t, f, way, p) },
		`{"Amount":70}`:                    func(t *testing.T, f *fleettest.Fleet, way string, p *paid) { definePayer[payoutShorter](t, f, way, p) },
	} {
		for _, way := range waysToPay {
			t.Run(way, func(t *testing.T) {
				fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
					var p paid
					definePayer[payout](t, f, way, &p)(payout{"ann", 70})
					f.Wait()
					f.Deploy()
					define(t, f, way, &p)
					f.Advance(2 * time.Minute)
					p.want(t, want)
				})
			})
		}
	}
}

// The JSON has an unknown key and lacks a field, just like a value whose field was renamed.
func TestJSONOfAnotherServiceRuns(t *testing.T) {
	for _, way := range waysToPay {
		t.Run(way, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				var p paid
				definePayer[payoutLonger](t, f, way, &p)
				kind := fleet.Start
				if way == "event" {
					kind = "due"
				}
				f.Send("pay", "x", kind, json.RawMessage(`{"To":"ann","Amount":70,"created":1700000000}`))
				f.Advance(2 * time.Minute)
				p.want(t, `{"To":"ann","Amount":70,"Fee":0}`)
			})
		})
	}
}

func TestRenamedInputOfAChildOrCallWaits(t *testing.T) {
	for name, request := range map[string]func(*flow.Run, *fleet.Method[payout, string]) *flow.Future[string]{
		"child": func(r *flow.Run, m *fleet.Method[payout, string]) *flow.Future[string] {
			return flow.Spawn(r, "pay", m, payout{"ann", 70})
		},
		"call": func(r *flow.Run, m *fleet.Method[payout, string]) *flow.Future[string] {
			return flow.Call(r, "pay", m, "payout", payout{"ann", 70})
		},
	} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				var p paid
				definePayer[payoutRenamed](t, f, "job", &p)
				job := fleet.NewMethod[payout, string](f.Fleet, "pay", fleet.Start)
				startRun(t, flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) { return request(r, job).Await() }), "x", "")
				f.Advance(time.Minute)
				p.want(t, "")
				wantStranded(t, f, "pay", "it has Amount but no Cents")
			})
		})
	}
}

func TestUnexportedInputIsRefused(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, in := t.Context(), payoutPrivate{"ann", 70}
		job := fleet.Job(f.Fleet, "pay", func(context.Context, payoutPrivate) (struct{}, error) {
			t.Error("the job runs")
			return struct{}{}, nil
		})
		_, enqueued := job.Enqueue(ctx, in).Await(ctx)
		_, sent := f.Fleet.Send(ctx, "pay", "x", fleet.Start, in).Await(ctx)
		for _, err := range []error{enqueued, sent} {
			if !errors.Is(err, store.ErrInvalid) || !strings.Contains(err.Error(), "amount") {
				t.Errorf("%v; want a refusal that names the field", err)
			}
		}
		f.Wait()
	})
}

func TestUnexportedOutputIsParked(t *testing.T) {
	type step = *fleet.Step[struct{}]
	lossy := payoutPrivate{"ann", 4200}
	for name, do := range map[string]func(context.Context, step) (any, error){
		"reply":  func(context.Context, step) (any, error) { return lossy, nil },
		"emit":   func(ctx context.Context, _ step) (any, error) { return nil, fleet.Emit(ctx, lossy) },
		"send":   func(_ context.Context, s step) (any, error) { s.Send("d", "y", "go", lossy); return nil, nil },
		"spawn":  func(_ context.Context, s step) (any, error) { s.Spawn("d", lossy); return nil, nil },
		"result": func(_ context.Context, s step) (any, error) { s.Result(lossy); return nil, nil },
	} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				m := fleet.OnCall(fleet.Define[struct{}](f.Fleet, "d"), "go", func(ctx context.Context, s step, _ int) (any, error) { return do(ctx, s) })
				f.Wait()
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				_, err := m.Call(ctx, "x", 0).Await(ctx)
				events := f.Waiting("x")
				if !errors.Is(err, fleet.ErrParked) || len(events) != 1 || !strings.Contains(events[0].Error, "amount") || strings.Contains(events[0].Error, "4200") {
					t.Errorf("%v, with the events %v; want one that is parked, and names the field without its value", err, events)
				}
			})
		})
	}
}

// defineAccount defines an account with the state S, and records the state that each event finds.
func defineAccount[S any](f *fleettest.Fleet, p *paid, first S) *fleet.Definition[S] {
	d := fleet.Define[S](f.Fleet, "account")
	fleet.On(d, "open", func(_ context.Context, s *fleet.Step[S], _ struct{}) error { s.State = first; return nil })
	fleet.On(d, "tell", func(_ context.Context, s *fleet.Step[S], _ struct{}) error { return p.pay(s.State) })
	return d
}

func TestRenamedStateWaits(t *testing.T) {
	for want, mend := range map[string]func(*fleet.Definition[payoutRenamed]){
		`{"To":"ann","Cents":70}`: func(d *fleet.Definition[payoutRenamed]) { d.Migrate(1, fleet.RenameField("Amount", "Cents")) },
		`{"To":"ann","Cents":0}`:  func(d *fleet.Definition[payoutRenamed]) { d.RetireFields("Amount") },
	} {
		fleets(t, func(t *testing.T, f *fleettest.Fleet) {
			renameState(t, f, mend, want)
		})
	}
}

// renameState deploys S for a stored payout. The account must wait until mend is applied, and then hold want.
func renameState[S any](t *testing.T, f *fleettest.Fleet, mend func(*fleet.Definition[S]), want string) {
	var renamed S
	var p paid
	defineAccount(f, &p, payout{"ann", 70})
	f.Send("account", "x", "open", nil)
	f.Deploy()
	accounts := defineAccount(f, &p, renamed)
	f.Send("account", "x", "tell", nil)
	f.Advance(time.Minute)
	p.want(t, "")
	wantStranded(t, f, "account", "it has Amount but no Cents")
	if got, _, err := accounts.Load(t.Context(), "x"); err == nil {
		t.Errorf("Load gives %+v", got)
	}

	f.Deploy()
	mend(defineAccount(f, &p, renamed))
	f.Advance(time.Minute)
	p.want(t, want)
}

func TestStateWithAddedAndRemovedFieldsRuns(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var p paid
		defineAccount(f, &p, payout{"ann", 70})
		f.Send("account", "x", "open", nil)
		f.Deploy()
		defineAccount(f, &p, payoutLonger{})
		f.Send("account", "x", "tell", nil)
		f.Deploy()
		defineAccount(f, &p, payoutShorter{})
		f.Send("account", "x", "tell", nil)
		p.want(t, `{"To":"ann","Amount":70,"Fee":0} {"Amount":70}`)
	})
}
