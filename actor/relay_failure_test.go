package actor

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/polling"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var errRejected = errors.New("the broker rejects it")

// refusing returns a function that delivers a whole page, unless check returns an error for one of its messages.
func (r *recipient) refusing(check func(id string) error) func(context.Context, []store.OutboxEntry) error {
	return func(ctx context.Context, page []store.OutboxEntry) error {
		for _, entry := range page {
			if err := check(entry.Event.ID); err != nil {
				return err
			}
		}
		return r.deliver(ctx, page)
	}
}

func rejectBad(id string) error {
	if strings.HasPrefix(id, "bad") {
		return errRejected
	}
	return nil
}

func (c *loopCase) reports() []polling.Report {
	results, err := query.All(c.Context(), c.s.st, polling.ReadReports())
	if err != nil {
		c.Fatal(err)
	}
	return polling.ReportsIn(results[0])
}

// lockedLog is the output of a logger that several goroutines use.
type lockedLog struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *lockedLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *lockedLog) want(t *testing.T, parts ...string) {
	t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, part := range parts {
		if !strings.Contains(l.text.String(), part) {
			t.Errorf("%q is not in the log:\n%s", part, &l.text)
		}
	}
}

func (c *loopCase) aBadMessageHoldsBackOnlyItsRecord() {
	const panics = `panics, "é\`
	emitAll(c.T, c.invoices, "mail", 3, "fails", panics)
	c.exec(`INSERT INTO outbox(target_id,event) VALUES('mail','{"id":"foreign/1","kind":"k"}'),('mail','{"id":"foreign/2","kind":"k"}')`)
	emitAll(c.T, c.invoices, "mail", 3, ids("a", 5)...)
	var r recipient
	var logged lockedLog
	var isFixed atomic.Bool
	runRelay(c.T, c.process(WithLogger(slog.New(slog.NewTextHandler(&logged, nil)))).Store, "mail", r.refusing(func(id string) error {
		switch {
		case isFixed.Load():
		case id == "fails/2", id == "foreign/1":
			return errRejected
		case id == panics+"/1":
			panic("broken")
		}
		return nil
	}))
	c.awaitRows("outbox", 7)
	emitAll(c.T, c.invoices, "mail", 1, "fails", "later")
	c.awaitRows("outbox", 8)
	r.wantOnceInOrder(c.T, 17)
	logged.want(c.T, "panic=broken", "relay_failure_test.go")
	isFixed.Store(true)
	c.awaitRows("outbox", 0)
	r.wantOnceInOrder(c.T, 25)
}

func TestADiscardedMessageFreesItsRecordAtOnce(t *testing.T) {
	withLoopCase(t, func(c *loopCase) {
		emitAll(c.T, c.invoices, "", 2, "a")
		var r recipient
		var logged lockedLog
		runRelay(c.T, c.process(WithLogger(slog.New(slog.NewTextHandler(&logged, nil)))).Store, "", r.refusing(func(id string) error {
			if id == "a/1" {
				return errRejected
			}
			return nil
		}))
		pass(70 * time.Second)
		logged.want(c.T, "id=a seq=1 event=a/1")
		if got := c.reports(); len(got) != 1 || got[0].Failure.Error != errRejected.Error() || got[0].Failure.Seq != 1 {
			c.Errorf("the reports are %+v", got)
		}
		c.exec(`DELETE FROM outbox WHERE seq=1`)
		pass(2 * time.Second)
		r.want(c.T, "a/2")
		pass(time.Minute)
		c.awaitRows("quorate_replies", 0)
	})
}

func TestAnOutageCostsFewCallsAndDrainsAtOnce(t *testing.T) {
	testkit.Slow(t)
	withLoopCase(t, func(c *loopCase) {
		emitAll(c.T, c.invoices, "", 2, ids("a", 150)...)
		var r recipient
		var calls, reportWrites atomic.Int64
		var isUp atomic.Bool
		p := c.process()
		p.wire.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if wire.Has(stmts, "write loop report") {
				reportWrites.Add(1)
			}
			return send()
		})
		runRelay(c.T, p.Store, "", func(ctx context.Context, page []store.OutboxEntry) error {
			calls.Add(1)
			if !isUp.Load() {
				return errRejected
			}
			return r.deliver(ctx, page)
		})
		pass(5 * time.Minute)
		if calls.Load() > 30 || reportWrites.Load() != 5 {
			c.Errorf("five minutes cost %d calls and %d reports", calls.Load(), reportWrites.Load())
		}
		isUp.Store(true)
		pass(maxOutagePause)
		r.wantOnceInOrder(c.T, 300)
	})
}

func TestAMessageThatFailsOncePassesManyBadOnes(t *testing.T) {
	withLoopCase(t, func(c *loopCase) {
		emitAll(c.T, c.invoices, "", 1, ids("bad", 10)...)
		var r recipient
		var hasFailed atomic.Bool
		runRelay(c.T, c.process().Store, "", r.refusing(func(id string) error {
			if id == "good/1" && !hasFailed.Swap(true) {
				return errRejected
			}
			return rejectBad(id)
		}))
		pass(time.Minute)
		emitAll(c.T, c.invoices, "", 1, "good")
		pass(3*maxOutagePause + time.Second)
		r.want(c.T, "good/1")
	})
}

func TestAHungDeliveryIsLoggedAndReported(t *testing.T) {
	withLoopCase(t, func(c *loopCase) {
		emitAll(c.T, c.invoices, "mail", 1, "a")
		var logged lockedLog
		stop := runRelay(c.T, c.process(WithLogger(slog.New(slog.NewTextHandler(&logged, nil)))).Store, "mail", func(ctx context.Context, _ []store.OutboxEntry) error {
			<-ctx.Done()
			return ctx.Err()
		})
		pass(40 * time.Second)
		logged.want(c.T, "has not returned", "target=mail", "id=a seq=1")
		if got := c.reports(); len(got) != 1 || !got[0].Failure.IsHung || got[0].Name != "mail" {
			c.Errorf("the reports are %+v", got)
		}
		stop()
		c.awaitRows("quorate_replies", 0)
	})
}

func TestALoopDeletesTheReportOfACrashedProcess(t *testing.T) {
	testkit.Slow(t)
	withLoopCase(t, func(c *loopCase) {
		if err := (polling.Reporter{Store: c.s.st, ID: "crashed"}).Write(c.Context(), polling.Report{}); err != nil {
			c.Fatal(err)
		}
		runTimers(c.T, c.process().invoices, nextNumber)
		pass(tidyInterval)
		c.awaitRows("quorate_replies", 0)
	})
}

func TestADistantRelayIsFastBesideBadMessages(t *testing.T) {
	testkit.Slow(t)
	const good, bad = 4000, 100
	for _, series := range []int{1, bad} { // The bad messages come first, or are spread evenly.
		faketime.Test(t, func(t *testing.T) {
			_, open := newCluster(t, rqlitetest.Latency(20*time.Millisecond, 20*time.Millisecond))
			s := open()
			t.Cleanup(func() { mustClose(t, s) })
			emitSeries(t, s, good, bad, series)
			rate := relayRate(t, s, good)
			t.Logf("%.0f messages a second beside %d series of bad ones", rate, series)
			if rate < 2000 {
				t.Error("want 2,000 a second")
			}
		})
	}
}

// Each message may arrive several times, but never before its record's previous one has been accepted.
func TestSeededRelaysKeepEachRecordsOrder(t *testing.T) {
	testkit.SlowConcurrent(t)
	for seed := range uint64(testkit.Size(6, 100)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			withLoopCase(t, func(c *loopCase) { c.relayUnderFaults(seed) })
		})
	}
}

// moodyRecipient fails at random, and checks the order of what it accepts.
type moodyRecipient struct {
	t *testing.T

	mu        sync.Mutex
	random    *rand.Rand
	accepted  map[string]int // the highest number of each record
	poisoned  map[string]bool
	downUntil time.Time
}

func (r *moodyRecipient) deliver(ctx context.Context, page []store.OutboxEntry) error {
	for _, entry := range page {
		if !retry.Sleep(ctx, 5*time.Millisecond) {
			return ctx.Err()
		}
		if err := r.accept(entry.Event.ID); err != nil {
			return err
		}
	}
	return nil
}

func (r *moodyRecipient) accept(id string) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	record, text, _ := strings.Cut(id, "/")
	var number int
	_, _ = fmt.Sscan(text, &number)
	if number > r.accepted[record]+1 {
		r.t.Errorf("%s has arrived after number %d", id, r.accepted[record])
	}
	switch luck := r.random.IntN(100); {
	case luck < 3:
		panic("unlucky")
	case luck < 8, r.poisoned[id], time.Now().Before(r.downUntil):
		return errRejected
	}
	r.accepted[record] = max(r.accepted[record], number)
	return nil
}

func (r *moodyRecipient) change(do func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	do()
}

func (c *loopCase) relayUnderFaults(seed uint64) {
	random := rand.New(rand.NewPCG(seed, 1))
	records, emitted := ids("a", 12), make(map[string]int)
	r := &moodyRecipient{t: c.T, random: rand.New(rand.NewPCG(seed, 2)), accepted: make(map[string]int), poisoned: make(map[string]bool)}
	processes := []*loopProcess{c.process(), c.process(), c.process()}
	stops := make([]func(), len(processes))
	for i, p := range processes {
		stops[i] = runRelay(c.T, p.Store, "", r.deliver)
	}
	for range 40 {
		i := random.IntN(len(processes))
		switch record := records[random.IntN(len(records))]; random.IntN(8) {
		case 0:
			r.change(func() { r.poisoned[fmt.Sprint(record, "/", emitted[record]+2)] = true })
		case 1:
			r.change(func() { r.downUntil = time.Now().Add(3 * time.Second) })
		case 2:
			stops[i]()
			stops[i] = runRelay(c.T, processes[i].Store, "", r.deliver)
		case 3:
			processes[i].disconnect()
		case 4, 5:
			processes[i].reconnect()
		}
		some := slices.DeleteFunc(slices.Clone(records), func(string) bool { return random.IntN(3) > 0 })
		emitAll(c.T, c.invoices, "", 3, some...)
		for _, record := range some {
			emitted[record] += 3
		}
		pass(time.Duration(random.IntN(1500)) * time.Millisecond)
	}
	for _, p := range processes {
		p.reconnect()
	}
	r.change(func() { clear(r.poisoned) })
	c.awaitRows("outbox", 0)
	r.change(func() {
		for _, record := range records {
			if r.accepted[record] != emitted[record] {
				c.Errorf("%s has emitted %d messages, and %d were accepted", record, emitted[record], r.accepted[record])
			}
		}
	})
}
