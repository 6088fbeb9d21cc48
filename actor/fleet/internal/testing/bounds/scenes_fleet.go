package bounds

import (
	"context"
	"errors"
	"fmt"
	"path"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store"
)

type (
	none = struct{}
	step = fleet.Step[none]
)

// application is a fleet that uses each feature.
type application struct {
	*fleet.Fleet
	ask, slow, mail, export *fleet.Method[none, none]
	trip                    *fleet.Method[int, int]
}

const approval = flow.Message[bool]("approval")

func (w *world) openApplication() *application {
	f := must(fleet.Open(w.ctx, w.source, fleet.WithLogger(quiet), fleet.WithObserver(fleet.NoObserver{}), fleet.WithStore(actor.WithLogger(quiet))))
	a := &application{Fleet: f}
	on := func(d *fleet.Definition[none], kind string, do func(*step) error) {
		fleet.On(d, kind, func(_ context.Context, s *step, _ none) error { return do(s) })
	}
	orders := fleet.Define[none](f, "order", fleet.WithTrace(), fleet.WithRetryPause(time.Hour))
	on(orders, "placed", func(s *step) error {
		s.Label("customer", "ann")
		s.After("expire", day)
		s.Cron("remind", "@every 30s", "")
		s.Publish("bus", nil)
		s.Exec(applicationWrite)
		return nil
	})
	fleet.On(orders, "notify", func(ctx context.Context, _ *step, _ none) error {
		_, err := fleet.EnqueueTo(ctx, a.mail, none{}, fleet.For("17"))
		return err
	})
	on(orders, "split", func(s *step) error {
		for range 20 {
			s.Spawn("part", nil)
		}
		return nil
	})
	on(orders, "paid", func(*step) error { return fleet.Permanent(errors.New("card refused")) })
	on(orders, "shipped", func(*step) error { return errors.New("no van") })
	on(orders, "delivered", func(s *step) error {
		s.Stop("expire")
		s.Finish("delivered")
		return nil
	})
	fleet.OnTimer(orders, "remind", func(context.Context, *step) error { return nil })
	fleet.OnChild(orders, "part", func(context.Context, *step, fleet.Child) error { return nil })
	answer := func(context.Context, *step, none) (none, error) { return none{}, nil }
	fleet.OnCall(orders, "speak", speak)
	a.ask = fleet.OnCall(orders, "ask", answer, fleet.WithDirectCalls())
	a.slow = fleet.OnCall(fleet.Define[none](f, "slow", fleet.WithLimit(fleet.Limit{Rate: 1, Per: day}), fleet.WithRetention(day, day)), "run", answer)

	nothing := func(context.Context, none) (none, error) { return none{}, nil }
	fleet.Job(f, "part", func(context.Context, none) (string, error) { return strings.Repeat("x", 2000), nil }) // so that children move to rows
	a.mail = fleet.Job(f, "mail", nothing, fleet.WithLimit(fleet.Limit{Name: "mails", Running: 2, By: path.Dir}), fleet.WithReuse(), fleet.WithRetention(time.Second, 0))
	a.export = fleet.Job(f, "export", func(ctx context.Context, _ none) (none, error) {
		if fleet.Current(ctx).ID == "export/empty" { // it succeeds, and leaves no record
			return none{}, nil
		}
		_, err := fleet.Memo(ctx, "first", func(context.Context, string) (int, error) { return 1, nil })
		return none{}, errors.Join(err, fleet.Progress(ctx, "page", 1), errors.New("connection reset"))
	}, fleet.WithMaxAttempts(2), fleet.WithoutRecord())
	a.trip = flow.Define(f, "trip", func(r *flow.Run, steps int) (int, error) {
		if strings.HasPrefix(r.ID(), "booking/") {
			return a.book(r)
		}
		for i := range steps {
			if _, err := flow.Do(r, fmt.Sprint("book ", i), func(context.Context, string) (string, error) { return strings.Repeat("x", 500), nil }); err != nil {
				return 0, err
			}
		}
		if _, err := flow.Receive(r, approval, day); err != nil {
			return 0, err
		}
		pack := flow.Go(r, "pack", func(context.Context, string) (bool, error) { return true, nil })
		if _, err := flow.First(r, "race", pack, flow.Expect(r, approval)); err != nil {
			return 0, err
		}
		return steps, flow.Sleep(r, "rest", time.Second)
	})
	fleet.Periodic(f, "tidy", "@every 20s", func(context.Context, time.Time) error { return nil })
	f.Publisher("bus", func(context.Context, []fleet.Message) error { return nil })
	return a
}

// book fails, and leaves all that a restart removes. It is a part of "trip", since some bounds go by the number of definitions.
func (a *application) book(r *flow.Run) (int, error) {
	if r.ID() == "booking/seat" {
		return 0, nil
	}
	r.Label("customer", "bob")
	_, _ = flow.SpawnAs(r, "seat", a.trip, "booking/seat", 0).Await()
	return flow.Do(r, "pay", func(ctx context.Context, _ string) (int, error) {
		return 0, errors.Join(fleet.Emit(ctx, none{}), errors.New("no credit"))
	}, fleet.WithMaxAttempts(1))
}

// run runs the fleet until the function that it returns is called.
func (w *world) run(a *application) (stop func()) {
	ctx, cancel := context.WithCancel(w.ctx)
	ended := make(chan error, 1)
	go func() { ended <- a.Run(ctx) }()
	return func() {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			w.Error(err)
		}
		w.ok(a.Close(context.Background()))
	}
}

func (w *world) playFleet() {
	ctx := w.ctx
	w.scene("start")
	a := w.openApplication()
	defer w.run(a)()
	send := func(id string, kinds ...string) {
		for _, kind := range kinds {
			must(a.Send(ctx, "order", id, kind, nil).Await(ctx))
		}
	}
	time.Sleep(2 * time.Second)
	w.ok(a.Ready(ctx))

	w.scene("work")
	send("order/1", "placed", "split", "paid")
	send("order/2", "placed", "shipped")
	send("order/3", "placed", "delivered", "paid")
	for i := 4; i < 10; i++ {
		send(fmt.Sprint("order/", i), "placed", "paid")
	}
	must(a.Send(ctx, "order", "order/later", "placed", nil, fleet.At(time.Now().Add(day))).Await(ctx))
	for range 2 {
		must(a.ask.Call(ctx, "order/1", none{}, fleet.Once("key")).Await(ctx))
		must(a.mail.Call(ctx, "mail/acme/0", none{}).Await(ctx))
	}
	for range 3 {
		time.Sleep(time.Second)
		must(a.ask.Call(ctx, "order/1", none{}).Await(ctx))
	}
	for i := range 10 {
		a.mail.Send(ctx, fmt.Sprint("mail/acme/", i), none{})
	}
	for range 3 {
		a.mail.Send(ctx, "mail/unique/1", none{}, fleet.Unique(), fleet.At(time.Now().Add(time.Second)))
	}
	must(a.export.Send(ctx, "export/1", none{}).Await(ctx))
	must(a.export.Send(ctx, "export/empty", none{}).Await(ctx))
	must(w.eng.Exec(enginectx.ByIndex.Mark(ctx), must(a.mail.SendStatements(ctx, "mail/tx/1", none{}, fleet.Once("key")))))
	for range 2 {
		must(a.mail.Enqueue(ctx, none{}, fleet.Once("key")).Await(ctx))
	}
	w.enqueueForSubjects(a)
	for _, id := range []string{"trip/1", "trip/2"} {
		must(a.trip.Send(ctx, id, 5).Await(ctx))
	}
	_, err := a.trip.Call(ctx, "booking/1", 0, fleet.Once("key")).Await(ctx)
	if !errors.Is(err, fleet.ErrFailed) {
		w.Errorf("a booking without credit: %v", err)
	}
	must(flow.Send(ctx, a.trip, "trip/1", approval, true).Await(ctx))
	must(flow.Result(ctx, a.trip, "trip/1"))
	for range 2 { // the repetition frees the key
		_, err := fleet.NewMethod[none, int](a.Fleet, "trip", "price").Call(ctx, "trip/1", none{}, fleet.Once("key")).Await(ctx)
		if _, rejected := errors.AsType[*fleet.RejectedError](err); !rejected {
			w.Errorf("a call to a run that has ended: %v", err)
		}
	}

	w.scene("call behind a backlog")
	waiting, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	if _, err := a.slow.Call(waiting, "slow/last", none{}).Await(waiting); !errors.Is(err, context.DeadlineExceeded) {
		w.Errorf("a call behind the backlog: %v", err)
	}

	w.scene("result behind a backlog")
	if _, err := flow.Result(ctx, a.slow, "slow/none"); !errors.Is(err, store.ErrNotFound) {
		w.Errorf("the result of nothing: %v", err)
	}

	w.scene("queued")
	q := store.ListQuery{Status: []store.Status{fleet.StatusQueued}, IDPrefix: "other/new/200"}
	found, _, err := a.Find(ctx, q, 3)
	w.ok(err)
	for i, action := range []fleet.Action{fleet.ActionTerminate, fleet.ActionSuspend, fleet.ActionDelete} {
		must(a.DoAll(ctx, action, found[i:i+1]))
	}
	must(a.Count(ctx, store.ListQuery{Status: q.Status, DefinitionID: "order", Limit: 1000}))

	w.scene("clean-up")
	w.changeAsAnotherService("order/9")
	time.Sleep(70 * time.Second) // some reads come once a minute
	w.awaitNone(time.Minute, `executions WHERE definition_id IN ('slow','mail') AND quorate_list='DONE'`)
	w.awaitNone(time.Minute, fmt.Sprint(`quorate_replies WHERE expires<`, time.Now().Add(-time.Hour).UnixMilli()))
	w.awaitNone(time.Minute, `quorate_permits WHERE group_id LIKE 'expired/%'`)

	w.scene("second process")
	stop := w.run(w.openApplication())
	time.Sleep(5 * time.Second)
	stop()
	time.Sleep(3 * time.Second)

	w.playOperators(a.Fleet)
	w.playStreams(a.Fleet)
}

func (w *world) changeAsAnotherService(id string) {
	w.own(`UPDATE executions SET version=version+1,data=replace(data,'"%s"','"%s"') WHERE id='%s'`, store.StatusRunning, store.StatusSuspended, id)
}

// enqueueForSubjects claims a subject that is new, held, cancelled and finished.
func (w *world) enqueueForSubjects(a *application) {
	ctx, subject := w.ctx, fleet.For("17")
	for range 2 {
		must(a.mail.Enqueue(ctx, none{}, subject, fleet.At(time.Now().Add(day))).Await(ctx))
	}
	must(a.Cancel(ctx, "mail", a.mail.IDFor("", "17")).Await(ctx))
	time.Sleep(time.Second)
	must(a.mail.Enqueue(ctx, none{}, subject).Await(ctx))
	time.Sleep(time.Second)
	must(a.Send(ctx, "order", "order/1", "notify", nil).Await(ctx))
}
