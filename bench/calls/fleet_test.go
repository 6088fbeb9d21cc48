//go:build extra

package calls

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func (m *meter) openFleet(eng engine.Engine, opts ...fleet.Option) *fleet.Fleet {
	s := must(actor.New(must(store.New(m.Context(), eng))))
	f := must(fleet.New(s, append(opts, fleet.WithLogger(slog.New(slog.DiscardHandler)))...))
	m.Cleanup(func() {
		check(errors.Join(f.Close(context.Background()), s.Close(context.Background()), s.Sync().Close()))
	})
	return f
}

// run lets a fleet work until stop is called. Stop first leaves it the time to finish what was sent.
func (m *meter) run(f *fleet.Fleet) (stop func()) {
	ctx, cancel := context.WithCancel(m.Context())
	var wg sync.WaitGroup
	wg.Go(func() { _ = f.Run(ctx) }) // It returns the context's error.
	m.Cleanup(wg.Wait)
	time.Sleep(5 * time.Second) // for it to gain its slots
	return func() {
		time.Sleep(5 * time.Second)
		cancel()
		wg.Wait()
	}
}

func echo(_ context.Context, in string) (string, error) { return in, nil }

func jobCalls(m *meter) {
	ctx, f, worker := m.Context(), m.openFleet(m.far), m.openFleet(m.near)
	job := fleet.NewMethod[string, string](f, "job", fleet.Start)
	fleet.Job(worker, "job", func(ctx context.Context, in string) (string, error) { return in, fleet.Emit(ctx, "entry") })
	m.sizedRow("fleet.Method.Send", func(i int) error { return await(job.Send(ctx, id("x", i), m.value)) })
	m.sizedRow("fleet.Method.Info/queued", func(i int) error { return errOf(job.Info(ctx, id("x", i))) })
	m.sizedRow("fleet.Method.Load/queued", func(i int) error { return errOf2(job.Load(ctx, id("x", i))) })
	m.row("fleet.Fleet.Jobs/queued", func(i int) error { return errOf(f.Jobs(ctx, fleet.JobQuery{ID: id("x", i)})) })
	m.row("fleet.Fleet.Inspect", func(i int) error { return errOf(f.Inspect(ctx, id("x", i))) })
	m.row("fleet.Method.Enqueue", func(int) error { return await(job.Enqueue(ctx, m.value)) })
	m.row("fleet.Method.Enqueue/For", func(i int) error { return await(job.Enqueue(ctx, m.value, fleet.For(id("s", i)))) })
	m.row("fleet.Method.Enqueue/Once", func(i int) error { return await(job.Enqueue(ctx, m.value, fleet.Once(id("k", i)))) })
	stop := m.run(worker)
	m.sizedRow("fleet.Method.Call", func(i int) error { return await(job.Call(ctx, id("called", i), m.value)) })
	stop()
	m.sizedRow("fleet.Method.Info/done", func(i int) error { return errOf(job.Info(ctx, id("x", i))) })
	m.sizedRow("fleet.Method.Load/done", func(i int) error { return errOf2(job.Load(ctx, id("x", i))) })
	m.sizedRow("fleet.Method.History", func(i int) error { return errOf(job.History(ctx, id("x", i))) })
	m.row("fleet.Fleet.Jobs/done", func(i int) error { return errOf(f.Jobs(ctx, fleet.JobQuery{ID: id("x", i)})) })
	m.row("fleet.Follow", func(i int) error { return first(fleet.Follow[string](ctx, f, id("x", i), "")) })
	m.row("fleet.Fleet.List", func(i int) error { return errOf(f.List(ctx, ofID(id("x", i)))) })
	m.row("fleet.Fleet.Count", func(i int) error { return errOf(f.Count(ctx, ofID(id("x", i)))) })
	m.row("fleet.Fleet.Find", func(i int) error { return errOf2(f.Find(ctx, ofID(id("x", i)), 10)) })
}

type state struct{ V string }

func defineKeeper(f *fleet.Fleet) *fleet.Definition[state] {
	d := fleet.Define[state](f, "keeper")
	fleet.On(d, "keep", func(_ context.Context, s *fleet.Step[state], event state) error {
		s.State = event
		return nil
	})
	return d
}

func definitionCalls(m *meter) {
	ctx, f, worker := m.Context(), m.openFleet(m.far), m.openFleet(m.near)
	keeper := defineKeeper(f)
	defineKeeper(worker)
	m.sizedRow("fleet.Fleet.Send", func(i int) error { return await(f.Send(ctx, "keeper", id("x", i), "keep", state{m.value})) })
	m.run(worker)()
	m.sizedRow("fleet.Definition.Load", func(i int) error { return errOf2(keeper.Load(ctx, id("x", i))) })
	m.row("fleet.Definition.Wait", func(i int) error {
		return errOf2(keeper.Wait(ctx, id("x", i), func(state, *store.Execution) bool { return true }))
	})
	m.row("fleet.Fleet.Suspend", func(i int) error { return f.Suspend(ctx, id("x", i)) })
	m.row("fleet.Fleet.Resume", func(i int) error { return f.Resume(ctx, id("x", i)) })
	listed := must(f.List(ctx, store.ListQuery{DefinitionID: "keeper", Limit: subjects})).Items
	m.row("fleet.Fleet.Do", func(i int) error { return f.Do(ctx, fleet.ActionSuspend, listed[i]) })
	m.row("fleet.Fleet.Cancel", func(i int) error { return await(f.Cancel(ctx, "keeper", id("x", i))) })
	m.row("fleet.Fleet.Terminate", func(i int) error { return f.Terminate(ctx, id("x", i)) })
}

func operatorCalls(m *meter) {
	ctx, f, worker := m.Context(), m.openFleet(m.far), m.openFleet(m.near)
	fail := func(context.Context, string) (string, error) { return "", fleet.Permanent(errors.New("no")) }
	fleet.Job(worker, "parks", fail, fleet.WithLimit(fleet.Limit{Name: "limit", Running: subjects, By: func(id string) string { return id[:1] }}))
	fleet.Job(worker, "fails", fail, fleet.WithoutParking())
	parks, fails := fleet.NewMethod[string, string](f, "parks", fleet.Start), fleet.NewMethod[string, string](f, "fails", fleet.Start)
	m.prepare(func(i int) error {
		return errors.Join(await(parks.Send(ctx, id("p", i), "")), await(parks.Send(ctx, id("q", i), "")), await(fails.Send(ctx, id("f", i), "")))
	})
	m.run(worker)()
	parked := must(f.Parked(ctx, 0, 2*subjects))
	var failed [subjects]fleet.JobInfo
	m.row("fleet.Method.Info/failed", func(i int) error { return into(&failed[i])(fails.Info(ctx, id("f", i))) })
	m.row("fleet.Fleet.Parked", func(i int) error { return errOf(f.Parked(ctx, parked[i].Seq, 1)) })
	m.row("fleet.Fleet.Replay", func(i int) error { return f.Replay(ctx, parked[2*i].Seq) })
	m.row("fleet.Fleet.Discard", func(i int) error { return f.Discard(ctx, parked[2*i+1].Seq) })
	m.row("fleet.Fleet.MendJob", func(i int) error { return f.MendJob(ctx, id("f", i), failed[i].Key) })
	m.row("fleet.Fleet.Terminate/queued", func(i int) error { return f.Terminate(ctx, id("f", i)) })
	m.row("fleet.Fleet.Paused", func(int) error { return errOf(f.Paused(ctx)) })
	m.row("fleet.Fleet.SetLimit", func(i int) error { return f.SetLimit(ctx, "limit", id("g", i), fleet.Limit{Running: 1}) })
	m.row("fleet.Fleet.ResetLimit", func(i int) error { return f.ResetLimit(ctx, "limit", id("g", i)) })
}

// handlerCalls counts the requests of the worker itself, so they include its polls.
func handlerCalls(m *meter) {
	worker := m.openFleet(m.far, fleet.WithConcurrency(2*subjects))
	var inJob [subjects]context.Context
	var begun sync.WaitGroup
	begun.Add(subjects)
	end := make(chan struct{})
	job := fleet.Job(worker, "job", func(ctx context.Context, i string) (string, error) {
		inJob[must(strconv.Atoi(i))] = ctx
		begun.Done()
		<-end
		return "", nil
	}, fleet.WithTimeout(time.Hour))
	defer m.run(worker)()
	defer close(end)
	m.prepare(func(i int) error { return await(job.Enqueue(m.Context(), strconv.Itoa(i))) })
	begun.Wait()
	time.Sleep(time.Minute) // for it to record that the jobs are running
	m.row("fleet.Recall", func(i int) error { return errOf2(fleet.Recall[string](inJob[i], "cursor")) })
	m.row("fleet.Progress", func(i int) error { return fleet.Progress(inJob[i], "cursor", m.value) })
	m.row("fleet.Memo", func(i int) error { return errOf(fleet.Memo(inJob[i], "memo", echo)) })
}

func flowCalls(m *meter) {
	ctx, f, worker := m.Context(), m.openFleet(m.far), m.openFleet(m.near)
	const message = flow.Message[string]("go")
	flow.Define(worker, "flow", func(r *flow.Run, _ string) (string, error) {
		r.Show("waiting")
		return flow.Receive(r, message, time.Hour)
	})
	workflow := fleet.NewMethod[string, string](f, "flow", fleet.Start)
	m.prepare(func(i int) error { return await(workflow.Send(ctx, id("x", i), "")) })
	m.row("flow.Load/queued", func(i int) error { return errOf2(flow.Load[string](ctx, workflow, id("x", i))) })
	m.row("flow.Result/queued", func(i int) error {
		impatient, cancel := context.WithTimeout(ctx, 10*roundTrip)
		defer cancel()
		if _, err := flow.Result(impatient, workflow, id("x", i)); impatient.Err() == nil {
			return fmt.Errorf("it has not waited: %w", err)
		}
		return nil
	})
	stop := m.run(worker)
	m.row("flow.Load/running", func(i int) error { return errOf2(flow.Load[string](ctx, workflow, id("x", i))) })
	m.row("fleet.Fleet.Journal", func(i int) error { return errOf(f.Journal(ctx, id("x", i), 10)) })
	m.sizedRow("flow.Send", func(i int) error { return await(flow.Send(ctx, workflow, id("x", i), message, m.value)) })
	stop()
	m.sizedRow("flow.Result/done", func(i int) error { return errOf(flow.Result(ctx, workflow, id("x", i))) })
}
