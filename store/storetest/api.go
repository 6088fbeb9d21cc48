package storetest

import (
	"context"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// api is one way to use a store. The promises are the same for all.
type api interface {
	Commit(ctx context.Context, c *store.Commit) (store.Committed, error)
	Save(ctx context.Context, e *store.Execution) (store.Committed, error)
	Update(ctx context.Context, id string, fn func(*store.Commit) error) (store.Committed, error)
	AckOutbox(ctx context.Context, seqs ...int64) error
	AckSpawn(ctx context.Context, seqs ...int64) error
	DeleteTimer(ctx context.Context, t store.Timer) error
	AppendTrace(ctx context.Context, id string, step store.Object) error

	Load(ctx context.Context, id string) (*store.Execution, error)
	LoadForEvent(ctx context.Context, id, event string) (store.Loaded, error)
	IsProcessed(ctx context.Context, id, event string) (bool, error)
	List(ctx context.Context, q store.ListQuery) (store.Page, error)
	PendingOutbox(ctx context.Context, q store.OutboxQuery) ([]store.OutboxEntry, error)
	PendingSpawns(ctx context.Context, q store.SpawnQuery) ([]store.SpawnEntry, error)
	DueTimers(ctx context.Context, q store.TimerQuery) ([]store.Timer, error)
	ReadTrace(ctx context.Context, id string) ([]store.TraceStep, error)

	// start begins a commit; the pending one can be built upon before it is
	// settled.
	start(ctx context.Context, c *store.Commit) pending
	// together sends writes in one request.
	together(ctx context.Context, ops []op) []result
	// loads reads executions in one request.
	loads(ctx context.Context, ids []string) ([]*store.Execution, []error)

	close(ctx context.Context) error
}

// pending is a commit that was started.
type pending interface {
	Next() *store.Execution
	Ref() store.CommitRef
	wait() (store.Committed, error)
}

// op is a write: exactly one of its fields is set.
type op struct {
	commit *store.Commit
	acks   []int64
	spawns []int64
	timer  *store.Timer
	trace  *step
}

type step struct {
	id    string
	entry store.Object
}

type result struct {
	done store.Committed
	err  error
}

// makeAPI is a kind of api.
type makeAPI struct {
	name string
	open func(t testing.TB, st *store.Store, eng *faultyEngine, ownPace bool) api
}

var apis = []makeAPI{
	{"sync", func(_ testing.TB, st *store.Store, _ *faultyEngine, _ bool) api { return &syncAPI{st} }},
	{"async", func(t testing.TB, st *store.Store, eng *faultyEngine, ownPace bool) api {
		// One request at a time, so that the suite can say what shares one.
		opts := []actor.Option{actor.WithInFlight(1, 1)}
		if ownPace {
			opts = nil
		}
		s, err := actor.New(st, opts...)
		if err != nil {
			t.Fatal("actor.New:", err)
		}
		return &asyncAPI{s: s, tap: eng}
	}},
}

// syncAPI is the synchronous store.
type syncAPI struct{ *store.Store }

func (f *syncAPI) close(context.Context) error { return nil }

type syncPending struct {
	*store.Write
	ctx context.Context
	st  *store.Store
	err error
}

func (f *syncAPI) start(ctx context.Context, c *store.Commit) pending {
	w, err := f.PrepareCommit(c)
	return &syncPending{Write: w, ctx: ctx, st: f.Store, err: err}
}

func (p *syncPending) wait() (store.Committed, error) {
	if p.err != nil {
		return store.Committed{}, p.err
	}
	var err error
	p.st.Apply(p.ctx, []*store.Write{p.Write}, func(_ int, e error) { err = e })
	if err != nil {
		return store.Committed{}, err
	}
	return p.Committed(), nil
}

func (f *syncAPI) together(ctx context.Context, ops []op) []result {
	out := make([]result, len(ops))
	var writes []*store.Write
	var at []int
	for i, o := range ops {
		var w *store.Write
		var err error
		switch {
		case o.commit != nil:
			w, err = f.PrepareCommit(o.commit)
		case o.acks != nil:
			w, err = f.PrepareAckOutbox(o.acks...)
		case o.spawns != nil:
			w, err = f.PrepareAckSpawn(o.spawns...)
		case o.timer != nil:
			w, err = f.PrepareDeleteTimer(*o.timer)
		case o.trace != nil:
			w, err = f.PrepareAppendTrace(o.trace.id, o.trace.entry)
		}
		if err != nil {
			out[i].err = err
			continue
		}
		writes, at = append(writes, w), append(at, i)
	}
	f.Apply(ctx, writes, func(i int, err error) {
		out[at[i]].err = err
		if err == nil && writes[i].IsCommit() {
			out[at[i]].done = writes[i].Committed()
		}
	})
	return out
}

func (f *syncAPI) loads(ctx context.Context, ids []string) ([]*store.Execution, []error) {
	out, errs := make([]*store.Execution, len(ids)), make([]error, len(ids))
	var reads []*store.Read
	var at []int
	for i, id := range ids {
		r, err := f.PrepareLoad(id)
		if err != nil {
			errs[i] = err
			continue
		}
		reads, at = append(reads, r), append(at, i)
	}
	f.Fetch(ctx, reads, func(i int, err error) {
		errs[at[i]] = err
		if err == nil {
			out[at[i]] = reads[i].Loaded().Execution
		}
	})
	return out, errs
}

// asyncAPI is the asynchronous store, each future awaited.
type asyncAPI struct {
	s   *actor.Store
	tap *faultyEngine
}

func done(ctx context.Context, f *actor.DoneFuture) error {
	_, err := f.Await(ctx)
	return err
}

func (f *asyncAPI) Commit(ctx context.Context, c *store.Commit) (store.Committed, error) {
	return f.s.Commit(ctx, c).Await(ctx)
}

func (f *asyncAPI) Save(ctx context.Context, e *store.Execution) (store.Committed, error) {
	return f.s.Save(ctx, e).Await(ctx)
}

func (f *asyncAPI) Update(ctx context.Context, id string, fn func(*store.Commit) error) (store.Committed, error) {
	return f.s.Update(ctx, id, fn).Await(ctx)
}

func (f *asyncAPI) AckOutbox(ctx context.Context, seqs ...int64) error {
	return done(ctx, f.s.AckOutbox(ctx, seqs...))
}

func (f *asyncAPI) AckSpawn(ctx context.Context, seqs ...int64) error {
	return done(ctx, f.s.AckSpawn(ctx, seqs...))
}

func (f *asyncAPI) DeleteTimer(ctx context.Context, t store.Timer) error {
	return done(ctx, f.s.DeleteTimer(ctx, t))
}

func (f *asyncAPI) AppendTrace(ctx context.Context, id string, entry store.Object) error {
	return done(ctx, f.s.AppendTrace(ctx, id, entry))
}

func (f *asyncAPI) Load(ctx context.Context, id string) (*store.Execution, error) {
	return f.s.Load(ctx, id).Await(ctx)
}

func (f *asyncAPI) LoadForEvent(ctx context.Context, id, event string) (store.Loaded, error) {
	return f.s.LoadForEvent(ctx, id, event).Await(ctx)
}

func (f *asyncAPI) IsProcessed(ctx context.Context, id, event string) (bool, error) {
	return f.s.IsProcessed(ctx, id, event).Await(ctx)
}

func (f *asyncAPI) List(ctx context.Context, q store.ListQuery) (store.Page, error) {
	return f.s.List(ctx, q).Await(ctx)
}

func (f *asyncAPI) PendingOutbox(ctx context.Context, q store.OutboxQuery) ([]store.OutboxEntry, error) {
	return f.s.PendingOutbox(ctx, q).Await(ctx)
}

func (f *asyncAPI) PendingSpawns(ctx context.Context, q store.SpawnQuery) ([]store.SpawnEntry, error) {
	return f.s.PendingSpawns(ctx, q).Await(ctx)
}

func (f *asyncAPI) DueTimers(ctx context.Context, q store.TimerQuery) ([]store.Timer, error) {
	return f.s.DueTimers(ctx, q).Await(ctx)
}

func (f *asyncAPI) ReadTrace(ctx context.Context, id string) ([]store.TraceStep, error) {
	return f.s.ReadTrace(ctx, id).Await(ctx)
}

type asyncPending struct {
	*actor.CommitFuture
	ctx context.Context
}

func (p asyncPending) wait() (store.Committed, error) { return p.Await(p.ctx) }

func (f *asyncAPI) start(ctx context.Context, c *store.Commit) pending {
	return asyncPending{f.s.Commit(ctx, c), ctx}
}

// together puts a plug into the request queue, lets the writes gather behind it,
// and pulls it.
func (f *asyncAPI) together(ctx context.Context, ops []op) []result {
	release := f.tap.holdExec()
	plug := f.s.AckOutbox(ctx, neverGiven)
	release.entered()
	waits := make([]func() result, len(ops))
	plain := func(d *actor.DoneFuture) func() result { return func() result { return result{err: done(ctx, d)} } }
	for i, o := range ops {
		switch {
		case o.commit != nil:
			p := f.s.Commit(ctx, o.commit)
			waits[i] = func() (r result) { r.done, r.err = p.Await(ctx); return r }
		case o.acks != nil:
			waits[i] = plain(f.s.AckOutbox(ctx, o.acks...))
		case o.spawns != nil:
			waits[i] = plain(f.s.AckSpawn(ctx, o.spawns...))
		case o.timer != nil:
			waits[i] = plain(f.s.DeleteTimer(ctx, *o.timer))
		case o.trace != nil:
			waits[i] = plain(f.s.AppendTrace(ctx, o.trace.id, o.trace.entry))
		}
	}
	release.pull()
	out := make([]result, len(ops))
	for i, wait := range waits {
		out[i] = wait()
	}
	if err := done(ctx, plug); err != nil {
		f.tap.complain("the write that held up the queue failed: %v", err)
	}
	return out
}

func (f *asyncAPI) loads(ctx context.Context, ids []string) ([]*store.Execution, []error) {
	release := f.tap.holdQuery()
	plug := f.s.IsProcessed(ctx, "storetest-plug", "storetest-plug")
	release.entered()
	futures := make([]*actor.Future[*store.Execution], len(ids))
	for i, id := range ids {
		futures[i] = f.s.Load(ctx, id)
	}
	release.pull()
	out, errs := make([]*store.Execution, len(ids)), make([]error, len(ids))
	for i, fut := range futures {
		out[i], errs[i] = fut.Await(ctx)
	}
	if _, err := plug.Await(ctx); err != nil {
		f.tap.complain("the read that held up the queue failed: %v", err)
	}
	return out, errs
}

func (f *asyncAPI) close(ctx context.Context) error {
	return f.s.Close(ctx)
}

// neverGiven is a sequence number that no database ever reaches.
const neverGiven = 1 << 60
