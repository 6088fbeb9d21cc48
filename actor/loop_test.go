package actor

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/polling"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// loopCase is a test of the loops on a database of its own.
type loopCase struct {
	*testing.T
	eng      engine.Engine
	s        *Store // runs no loop
	invoices *Records[invoice]
}

// loopProcess is a store whose requests a test can fail.
type loopProcess struct {
	*Store
	wire     *wire.Wire
	invoices *Records[invoice]
	failures atomic.Int64
}

var loopCases = map[string]func(*loopCase){
	"timers fire once":      (*loopCase).timersFireOnce,
	"failing timers":        (*loopCase).failingTimersBlockNoOther,
	"timers in an outage":   (*loopCase).timersWaitOutAnOutage,
	"timers of others":      (*loopCase).timersAreFoundAmongThoseOfOthers,
	"messages arrive once":  (*loopCase).messagesArriveOnceAndInOrder,
	"messages in an outage": (*loopCase).messagesWaitOutAnOutage,
	"messages of others":    (*loopCase).messagesAreFoundAmongThoseOfOthers,
	"slow emitter":          (*loopCase).aMessageBehindTheScanIsNotOvertaken,
	"lost lease":            (*loopCase).aLostLeaseEndsTheDelivery,
	"bad message":           (*loopCase).aBadMessageHoldsBackOnlyItsRecord,
	"reused number":         (*loopCase).aReusedNumberIsNotAcknowledged,
	"large messages":        (*loopCase).pagesAreBoundedInBytes,
	"close":                 (*loopCase).closeWaitsForTheDelivery,
}

func TestLoopsOnEachEngine(t *testing.T) {
	testkit.SlowConcurrent(t)
	for engineName, source := range chainEngines {
		for name, test := range loopCases {
			t.Run(engineName+"/"+name, func(t *testing.T) {
				if engineName == "sqlite" {
					withLoopCase(t, test)
					return
				}
				if name == "lost lease" { // It waits for a renewal.
					t.Parallel()
				}
				eng, err := source(t)(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				test(newLoopCase(t, eng))
			})
		}
	}
}

func withLoopCase(t *testing.T, test func(*loopCase)) {
	faketime.Test(t, func(t *testing.T) {
		eng, err := sqlite.Open(":memory:")
		if err != nil {
			t.Fatal(err)
		}
		test(newLoopCase(t, eng))
	})
}

func newLoopCase(t *testing.T, eng engine.Engine) *loopCase {
	t.Cleanup(func() { _ = eng.Close() })
	c := &loopCase{T: t, eng: eng}
	p := c.process()
	c.s, c.invoices = p.Store, p.invoices
	return c
}

func (c *loopCase) process(opts ...Option) *loopProcess {
	p := &loopProcess{wire: &wire.Wire{Engine: c.eng}}
	p.Store = newStore(c, p.wire, append(opts, WithOnFailure(func(context.Context, Failure) { p.failures.Add(1) }))...)
	p.invoices = RecordsOf[invoice](p.Store, "invoice")
	c.Cleanup(func() { mustClose(c, p.Store) })
	return p
}

func (p *loopProcess) disconnect() (refused *atomic.Int64) {
	refused = new(atomic.Int64)
	refuse := func([]engine.Statement, wire.Request) ([]engine.Result, error) {
		refused.Add(1)
		return nil, wire.ErrNotTaken
	}
	p.wire.OnRead(refuse)
	p.wire.OnWrite(refuse)
	return refused
}

func (p *loopProcess) reconnect() {
	p.wire.OnRead(nil)
	p.wire.OnWrite(nil)
}

// background runs a loop until stop is called or the test ends.
func background(t testing.TB, run func(context.Context) error) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error)
	go func() { ended <- run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		checkErr(t, <-ended, context.Canceled)
	})
	t.Cleanup(stop)
	return stop
}

func runTimers(t *testing.T, records *Records[invoice], fn func(*invoice, *store.Commit) error) (stop func()) {
	return background(t, func(ctx context.Context) error { return records.RunTimers(ctx, "due", fn) })
}

func runRelay(t testing.TB, s *Store, target string, fn func(context.Context, []store.OutboxEntry) error) (stop func()) {
	return background(t, func(ctx context.Context) error { return s.Relay(ctx, target, fn) })
}

func waitUntil(t testing.TB, what string, isTrue func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !isTrue(); pass(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("gave up waiting until %s", what)
		}
	}
}

func scheduleAll(t *testing.T, records *Records[invoice], name string, at time.Time, all ...string) {
	inParallel(len(all), func(i int) {
		await(t, records.Upsert(t.Context(), all[i], func(_ *invoice, c *store.Commit) error {
			c.Timers = []store.TimerOp{store.Schedule(name, at)}
			return nil
		}))
	})
}

// emitAll commits messages whose ids are "ID/NUMBER", numbered from 1 for each record.
func emitAll(t testing.TB, records *Records[invoice], target string, each int, all ...string) {
	inParallel(len(all), func(i int) {
		await(t, records.Upsert(t.Context(), all[i], func(v *invoice, c *store.Commit) error {
			for range each {
				v.Number++
				c.Emits = append(c.Emits, store.Emit{Target: target, Event: store.Event{ID: fmt.Sprint(all[i], "/", v.Number)}})
			}
			return nil
		}))
	})
}

// recipient records the deliveries of a relay.
type recipient struct {
	mu  sync.Mutex
	got []string
}

func (r *recipient) deliver(_ context.Context, page []store.OutboxEntry) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, entry := range page {
		r.got = append(r.got, entry.Event.ID)
	}
	return nil
}

func (r *recipient) all() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.got)
}

func (r *recipient) want(t *testing.T, want ...string) {
	t.Helper()
	if got := r.all(); !slices.Equal(got, want) {
		t.Errorf("delivered %q, want %q", got, want)
	}
}

func (r *recipient) wantOnceInOrder(t testing.TB, total int) {
	t.Helper()
	got, last := r.all(), make(map[string]int)
	for _, id := range got {
		record, _, _ := strings.Cut(id, "/")
		last[record]++
		if id != fmt.Sprint(record, "/", last[record]) {
			t.Fatalf("%s was its record's delivery number %d", id, last[record])
		}
	}
	if len(got) != total {
		t.Errorf("%d deliveries, want %d", len(got), total)
	}
}

func (c *loopCase) exec(format string, args ...any) {
	c.Helper()
	if _, err := c.eng.Exec(c.Context(), []engine.Statement{{SQL: fmt.Sprintf(format, args...)}}); err != nil {
		c.Fatal(err)
	}
}

// fill inserts n rows, whose values may use the numbers i from 1 to n.
func (c *loopCase) fill(into string, n int, values string) {
	c.Helper()
	c.exec(`INSERT INTO %s WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<%d) SELECT %s FROM g`, into, n, values)
}

func (c *loopCase) awaitRows(from string, want int64) {
	c.Helper()
	counter := recordsCase{T: c.T, rival: c.s}
	waitUntil(c.T, fmt.Sprint(from, " has ", want, " rows"), func() bool { return counter.countRows(from) == want })
}

func (c *loopCase) wantNumber(want int, all ...string) {
	c.Helper()
	inParallel(len(all), func(i int) {
		if got := await(c, c.invoices.Load(c.Context(), all[i])).Value.Number; got != want {
			c.Errorf("%s has the number %d, want %d", all[i], got, want)
		}
	})
}

func (c *loopCase) timersFireOnce() {
	all := ids("a", 40)
	scheduleAll(c.T, c.invoices, "due", time.Now(), all...)
	scheduleAll(c.T, c.invoices, "due", time.Now().Add(time.Hour), "later")
	scheduleAll(c.T, c.invoices, "other", time.Now(), "other name")
	scheduleAll(c.T, RecordsOf[invoice](c.s, "other"), "due", time.Now(), "other definition")
	processes := []*loopProcess{c.process(), c.process(), c.process()}
	for _, p := range processes {
		runTimers(c.T, p.invoices, func(v *invoice, commit *store.Commit) error {
			v.Number++
			if v.Number == 3 {
				return store.ErrSkip
			}
			*commit = store.Commit{Execution: commit.Execution, Timers: []store.TimerOp{store.Schedule("due", commit.Fires[0].FireAt.Add(time.Millisecond))}}
			commit.Emits = []store.Emit{{Event: store.Event{ID: "fired"}}}
			return nil
		})
	}
	c.awaitRows("timers", 3)
	c.awaitRows("outbox", 80)
	c.wantNumber(2, all...)
	c.wantNumber(0, "later", "other name")
	for _, p := range processes {
		if n := p.failures.Load(); n > 0 {
			c.Errorf("a process has reported %d failures", n)
		}
	}
}

func (c *loopCase) failingTimersBlockNoOther() {
	scheduleAll(c.T, c.invoices, "due", time.Now().Add(-time.Hour), "error", "panic", "skip", "hang")
	var isFixed atomic.Bool
	released := make(chan struct{})
	release := sync.OnceFunc(func() { close(released) })
	defer release()
	runTimers(c.T, c.process().invoices, func(v *invoice, commit *store.Commit) error {
		v.Number++
		switch id := commit.Execution.ID; {
		case isFixed.Load():
		case id == "error":
			return errFunds
		case id == "panic":
			panic("broken")
		case id == "hang":
			<-released
		case id == "skip":
			commit.Timers = []store.TimerOp{store.Schedule("next", time.Now())}
			return store.ErrSkip
		}
		return nil
	})
	for _, id := range []string{"first", "second"} {
		scheduleAll(c.T, c.invoices, "due", time.Now(), id)
		c.awaitRows("timers", 4)
	}
	c.wantNumber(0, "error", "panic", "skip", "hang")
	isFixed.Store(true)
	release()
	c.awaitRows("timers", 0)
	c.wantNumber(1, "error", "panic", "skip", "hang", "first", "second")
}

func (c *loopCase) timersWaitOutAnOutage() {
	p := c.process()
	refused := p.disconnect()
	scheduleAll(c.T, c.invoices, "due", time.Now(), "a", "b")
	runTimers(c.T, p.invoices, nextNumber)
	waitUntil(c.T, "two polls fail", func() bool { return refused.Load() >= 2 })
	p.wire.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		p.wire.OnWrite(nil)
		_, _ = send()
		return nil, wire.ErrLost
	})
	p.wire.OnRead(nil)
	c.awaitRows("timers", 0)
	c.wantNumber(1, "a", "b")
}

func (c *loopCase) timersAreFoundAmongThoseOfOthers() {
	const others = 2*polling.Window + 500
	c.fill("timers(execution_id,path,fire_at)", others, `'other'||i,'due',1000+i/7`)
	runTimers(c.T, c.process().invoices, nextNumber)
	for i, at := range []time.Time{time.Now(), time.Unix(1200, 5e8), time.Unix(-5, 0)} {
		scheduleAll(c.T, c.invoices, "due", at, "a")
		c.awaitRows("timers", others)
		c.wantNumber(i+1, "a")
	}
}

func (c *loopCase) messagesArriveOnceAndInOrder() {
	var r recipient
	var delivering atomic.Int64
	for range 3 {
		runRelay(c.T, c.process().Store, "", func(ctx context.Context, page []store.OutboxEntry) error {
			if delivering.Add(1) > 1 {
				c.Error("two processes deliver at once")
			}
			defer delivering.Add(-1)
			pass(5 * time.Millisecond)
			return r.deliver(ctx, page)
		})
	}
	emitAll(c.T, c.invoices, "other", 1, "other")
	for range 10 {
		emitAll(c.T, c.invoices, "", 3, ids("a", 10)...)
		pass(50 * time.Millisecond)
	}
	c.awaitRows("outbox", 1)
	r.wantOnceInOrder(c.T, 300)
}

func (c *loopCase) messagesWaitOutAnOutage() {
	var r recipient
	p := c.process()
	refused := p.disconnect()
	emitAll(c.T, c.invoices, "mail", 2, "a")
	calls := 0
	runRelay(c.T, p.Store, "mail", func(ctx context.Context, page []store.OutboxEntry) error {
		calls++
		if calls == 1 {
			return errFunds
		}
		p.wire.OnWrite(func([]engine.Statement, wire.Request) ([]engine.Result, error) {
			p.reconnect()
			return nil, wire.ErrLost
		})
		return r.deliver(ctx, page)
	})
	waitUntil(c.T, "two requests fail", func() bool { return refused.Load() >= 2 })
	p.reconnect()
	c.awaitRows("outbox", 0)
	r.want(c.T, "a/1", "a/2")
}

func (c *loopCase) messagesAreFoundAmongThoseOfOthers() {
	const left = 3*polling.Window + 500
	c.fill("outbox(target_id,event)", left, fmt.Sprintf(`CASE WHEN i%%3=0 THEN 'mail' ELSE 'other' END,%s`, `'not an event'`))
	var r recipient
	runRelay(c.T, c.process().Store, "mail", r.deliver)
	emitAll(c.T, c.invoices, "mail", 1, "a")
	c.awaitRows("outbox", left)
	// A slow transaction's message appears behind the newest.
	c.exec(`UPDATE outbox SET target_id='mail',event='{"kind":"k", "id":"\u0000late"}' WHERE seq=1501`)
	c.awaitRows("outbox", left-1)
	r.want(c.T, "a/1", "\x00late")
}

// On PostgreSQL, a transaction can commit two messages while a scan is between them.
func (c *loopCase) aMessageBehindTheScanIsNotOvertaken() {
	const others = polling.ScanWindow + 10
	c.fill("outbox(target_id,event)", others, `'other','{}'`)
	emitAll(c.T, c.invoices, "mail", 1, "b")
	p, want := c.process(), []string{"b/1"}
	if c.eng.Traits().Dialect == engine.PostgreSQL {
		want = []string{"a/1", "a/2", "b/1"}
		var once sync.Once
		p.wire.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if wire.Has(stmts, "scan outbox") {
				defer once.Do(func() {
					c.exec(`UPDATE outbox SET target_id='mail',event='{"kind":"k","id":"a/'||CASE seq WHEN 1 THEN 1 ELSE 2 END||'"}' WHERE seq IN (1,%d)`, others)
				})
			}
			return send()
		})
	}
	var r recipient
	runRelay(c.T, p.Store, "mail", r.deliver)
	c.awaitRows("outbox WHERE target_id='mail'", 0)
	r.want(c.T, want...)
}

func (c *loopCase) aLostLeaseEndsTheDelivery() {
	emitAll(c.T, c.invoices, "mail", 2, "a")
	began, causes := make(chan struct{}), make(chan error, 1)
	first := c.process()
	runRelay(c.T, first.Store, "mail", func(ctx context.Context, _ []store.OutboxEntry) error {
		close(began)
		<-ctx.Done()
		causes <- context.Cause(ctx)
		return ctx.Err()
	})
	<-began
	c.exec(`UPDATE quorate_locks SET deadline_us=1`)
	var r recipient
	runRelay(c.T, c.process().Store, "mail", r.deliver)
	c.awaitRows("outbox", 0)
	checkErr(c, <-causes, coordination.ErrLost)
	r.want(c.T, "a/1", "a/2")
}

func (c *loopCase) aReusedNumberIsNotAcknowledged() {
	emitAll(c.T, c.invoices, "mail", 2, "a")
	var r recipient
	runRelay(c.T, c.process().Store, "mail", func(ctx context.Context, page []store.OutboxEntry) error {
		if page[0].Event.ID == "a/2" {
			c.exec(`UPDATE outbox SET event='{"id":"new","kind":"k"}' WHERE seq=%d`, page[0].Seq)
		}
		return r.deliver(ctx, page)
	})
	c.awaitRows("outbox", 0)
	r.want(c.T, "a/1", "a/2", "new")
}

func (c *loopCase) pagesAreBoundedInBytes() {
	event, err := store.NewEvent("large", map[string]string{"text": strings.Repeat("x", 600<<10)})
	if err != nil {
		c.Fatal(err)
	}
	for _, id := range ids("a", 7) {
		await(c, c.s.Commit(c.Context(), &store.Commit{Execution: execution(id), Emits: []store.Emit{{Event: event}}}))
	}
	var sizes []int
	stop := runRelay(c.T, c.process().Store, "", func(_ context.Context, page []store.OutboxEntry) error {
		if page[0].Event.Data != event.Data {
			c.Error("the data has changed")
		}
		sizes = append(sizes, len(page))
		return nil
	})
	c.awaitRows("outbox", 0)
	stop()
	if slices.Max(sizes) != 2 {
		c.Errorf("the pages had %v messages", sizes)
	}
}

func (c *loopCase) closeWaitsForTheDelivery() {
	emitAll(c.T, c.invoices, "", 1, "a")
	p, began, ended := c.process(), make(chan struct{}), make(chan error)
	go func() { ended <- p.invoices.RunTimers(c.Context(), "due", nextNumber) }()
	go func() {
		ended <- p.Relay(c.Context(), "", func(ctx context.Context, _ []store.OutboxEntry) error {
			close(began)
			pass(50 * time.Millisecond)
			return ctx.Err()
		})
	}()
	<-began
	mustClose(c, p.Store)
	p.disconnect()
	checkErr(c, <-ended, store.ErrClosed)
	checkErr(c, <-ended, store.ErrClosed)
	c.awaitRows("outbox", 0)
	counter := recordsCase{T: c.T, rival: c.s}
	if n := counter.countRows("quorate_locks WHERE deadline_us>0"); n > 0 {
		c.Error("the lease is still held")
	}
	checkErr(c, p.Relay(c.Context(), "", new(recipient).deliver), store.ErrClosed)
}

func TestLoopsRefuseInvalidArguments(t *testing.T) {
	s, ctx := newSQLite(t), t.Context()
	for _, err := range []error{
		s.Relay(ctx, "", nil),
		s.Relay(ctx, "\x00", new(recipient).deliver),
		RecordsOf[invoice](s, "invoice").RunTimers(ctx, "due", nil),
		RecordsOf[invoice](s, "invoice").RunTimers(ctx, "\x00", nextNumber),
		RecordsOf[invoice](s, "").RunTimers(ctx, "due", nextNumber),
	} {
		checkErr(t, err, store.ErrInvalid)
	}
}

func TestLoopsEndWithTheirEngine(t *testing.T) {
	withLoopCase(t, func(c *loopCase) {
		ended := make(chan error)
		go func() { ended <- c.invoices.RunTimers(c.Context(), "due", nextNumber) }()
		go func() { ended <- c.s.Relay(c.Context(), "", new(recipient).deliver) }()
		pass(time.Second)
		_ = c.eng.Close()
		checkErr(c, <-ended, store.ErrClosed)
		checkErr(c, <-ended, store.ErrClosed)
	})
}

func TestLoopsBackOffAndLogOnceAMinute(t *testing.T) {
	testkit.Slow(t)
	withLoopCase(t, func(c *loopCase) {
		scheduleAll(c.T, c.invoices, "due", time.Now(), "a")
		emitAll(c.T, c.invoices, "", 1, "a")
		var logged strings.Builder
		var firings, deliveries int
		p := c.process(WithLogger(slog.New(slog.NewTextHandler(&logged, nil))))
		stopTimers := runTimers(c.T, p.invoices, func(*invoice, *store.Commit) error { firings++; return errFunds })
		stopRelay := runRelay(c.T, p.Store, "", func(context.Context, []store.OutboxEntry) error { deliveries++; return errors.New("no broker") })
		pass(150 * time.Second)
		stopTimers()
		stopRelay()
		lines := [2]int{strings.Count(logged.String(), errFunds.Error()), strings.Count(logged.String(), "no broker")}
		if firings != 9 || deliveries != 9 || lines != [2]int{3, 3} {
			c.Errorf("%d firings, %d deliveries, and the log:\n%s", firings, deliveries, &logged)
		}
	})
}

func TestARelayGetsThroughToAFlakyRecipient(t *testing.T) {
	withLoopCase(t, func(c *loopCase) {
		const messages = 500
		emitAll(c.T, c.invoices, "", messages, "a")
		var sends atomic.Int64
		runRelay(c.T, c.process().Store, "", func(_ context.Context, page []store.OutboxEntry) error {
			for range page {
				if sends.Add(1)%100 == 0 {
					return errFunds
				}
			}
			return nil
		})
		pass(10 * time.Second)
		counter := recordsCase{T: c.T, rival: c.s}
		if left := counter.countRows("outbox"); left > 0 || sends.Load() > 2*messages {
			c.Errorf("%d messages are left after %d sends", left, sends.Load())
		}
	})
}

func TestADisconnectedRelayStopsBeforeAnotherStarts(t *testing.T) {
	withLoopCase(t, func(c *loopCase) {
		emitAll(c.T, c.invoices, "", 1, "a")
		var r recipient
		first := c.process()
		runRelay(c.T, first.Store, "", func(ctx context.Context, _ []store.OutboxEntry) error {
			first.disconnect()
			<-ctx.Done()
			r.want(c.T)
			return ctx.Err()
		})
		pass(time.Second)
		runRelay(c.T, c.process().Store, "", r.deliver)
		pass(15 * time.Second)
		r.want(c.T, "a/1")
	})
}

func TestPollsDoNotGrowWithTheRowsOfOthers(t *testing.T) {
	testkit.Slow(t)
	withLoopCase(t, func(c *loopCase) {
		const others = 20 * polling.Window
		c.fill("timers(execution_id,path,fire_at)", others, `'other'||i,'due',i`)
		c.fill("outbox(target_id,event)", others, `'other','{}'`)
		var r recipient
		p := c.process()
		runTimers(c.T, p.invoices, nextNumber)
		runRelay(c.T, p.Store, "", r.deliver)
		pass(time.Millisecond)
		var reads atomic.Int64
		p.wire.OnRead(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			reads.Add(1)
			return send()
		})
		pass(time.Second)
		if n := reads.Load(); n == 0 || n > 16 {
			c.Errorf("eight polls read %d windows", n)
		}
		scheduleAll(c.T, c.invoices, "due", time.Now(), "timer")
		emitAll(c.T, c.invoices, "", 1, "a")
		pass(loopInterval + 50*time.Millisecond)
		c.wantNumber(1, "timer")
		r.want(c.T, "a/1")
	})
}

func TestDistantLoopsAreFastAndThenIdle(t *testing.T) {
	testkit.Slow(t)
	const n = 4000
	for _, processes := range []int{1, 3} {
		faketime.Test(t, func(t *testing.T) {
			cluster, open := newCluster(t, rqlitetest.Latency(20*time.Millisecond, 20*time.Millisecond))
			stores := make([]*Store, processes)
			for i := range stores {
				stores[i] = open()
				t.Cleanup(func() { mustClose(t, stores[i]) })
			}
			measure := func(table string, maxRequests int, start func(s *Store)) {
				requests, began := cluster.Inject(rqlitetest.Match{}, rqlitetest.Slow(time.Microsecond, 0)), time.Now()
				defer cluster.ClearFaults()
				for _, s := range stores {
					start(s)
				}
				waitUntil(t, table+" is empty", func() bool {
					rows, err := cluster.SQL(t.Context(), "SELECT 1 FROM "+table+" LIMIT 1")
					return err == nil && len(rows) == 0
				})
				took := time.Since(began)
				t.Logf("%d processes emptied %s at %.0f a second, in %d requests and %v", processes, table, n/took.Seconds(), requests.Hits(), took)
				if took > n*time.Second/2000 || requests.Hits() > processes*maxRequests {
					t.Errorf("want 2,000 a second, in at most %d requests of each process", maxRequests)
				}
			}
			scheduleAll(t, RecordsOf[invoice](stores[0], "invoice"), "due", time.Now(), ids("a", n)...)
			measure("timers", 200, func(s *Store) {
				runTimers(t, RecordsOf[invoice](s, "invoice"), func(v *invoice, c *store.Commit) error {
					v.Number++
					c.Emits = []store.Emit{{Event: store.Event{ID: fmt.Sprint(c.Execution.ID, "/", v.Number)}}}
					return nil
				})
			})
			var r recipient
			measure("outbox", 80, func(s *Store) { runRelay(t, s, "", r.deliver) })
			r.wantOnceInOrder(t, n)

			pass(20 * time.Second)
			before := cluster.Index()
			pass(70 * time.Second)
			if added := cluster.Index() - before; added > 0 {
				t.Errorf("%d idle processes added %d entries to the log", processes, added)
			}
		})
	}
}

func TestAFailingTimerIsReportedUntilItFires(t *testing.T) {
	withLoopCase(t, func(c *loopCase) {
		scheduleAll(c.T, c.invoices, "due", time.Now(), "a")
		var isFixed atomic.Bool
		runTimers(c.T, c.process().invoices, func(*invoice, *store.Commit) error {
			if isFixed.Load() {
				return nil
			}
			return errFunds
		})
		pass(6 * time.Second)
		queue := polling.Queue{Table: polling.TimersTable, Definition: "invoice", Name: "due"}
		if got := c.reports(); len(got) != 1 || got[0].Queue != queue || !strings.Contains(got[0].Failure.Error, errFunds.Error()) {
			c.Errorf("the reports are %+v", got)
		}
		isFixed.Store(true)
		pass(time.Minute)
		if got := c.reports(); len(got) != 0 {
			c.Errorf("after the fix, the reports are %+v", got)
		}
	})
}
