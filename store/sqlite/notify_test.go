package sqlite

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/childprocess"
	"github.com/quorate/quorate/store/engine"
)

// listen listens to a channel until the test ends, and returns where its wake-ups arrive.
func listen(t *testing.T, e *Engine, channel string) <-chan struct{} {
	t.Helper()
	woken := make(chan struct{}, 1000)
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- e.Listen(ctx, channel, func() { woken <- struct{}{} }) }()
	t.Cleanup(func() {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) && !errors.Is(err, engine.ErrClosed) {
			t.Errorf("listen: %v", err)
		}
	})
	<-woken // it listens
	return woken
}

func TestCommitsWakeListenersOfTheirChannel(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		e := openKV(t, ":memory:")
		one, other := listen(t, e, "one"), listen(t, e, "other")
		exec(t, e, put("a", 1), e.Notification("one"))
		<-one
		tx := begin(t, e)
		within(t, tx, e.Notification("one"))
		synctest.Wait()
		if len(one) != 0 {
			t.Error("woken before the commit")
		}
		must(t, tx.Commit(t.Context()))
		<-one

		// What has no effect wakes nobody.
		tx = begin(t, e)
		within(t, tx, e.Notification("one"))
		tx.Rollback()
		if _, err := e.Exec(t.Context(), []engine.Statement{e.Notification("one"), put("a", 1)}); err == nil {
			t.Error("a key was taken twice")
		}
		query(t, e, e.Notification("one"))
		exec(t, e, put("b", 1))
		synctest.Wait()
		if len(one) != 0 || len(other) != 0 {
			t.Errorf("woken %d and %d times for nothing", len(one), len(other))
		}
	})
}

func TestListenEndsWithTheEngine(t *testing.T) {
	onEach(t, func(t *testing.T, e *Engine) {
		ended := make(chan error)
		listens := make(chan struct{})
		go func() { ended <- e.Listen(t.Context(), "test", func() { close(listens) }) }()
		<-listens
		must(t, e.Close())
		wantErr(t, <-ended, engine.ErrClosed, engine.ErrNotApplied)
		wantErr(t, e.Listen(t.Context(), "test", nil), engine.ErrClosed)
	})
}

// TestCommitsWakeOtherProcesses has another process commit, one at a time.
func TestCommitsWakeOtherProcesses(t *testing.T) {
	path := tempDB(t)
	e := openKV(t, path)
	woken := listen(t, e, "test")
	p := childprocess.Spawn(t, "notify")
	p.Send(path)
	if answer := p.Receive(); answer != "open" {
		t.Fatal(answer)
	}
	const n = 100
	var late []time.Duration
	for i := range n {
		p.Send(fmt.Sprint(i))
		for there := false; !there; {
			<-woken
			if res := query(t, e, st("SELECT v FROM kv WHERE k = ?", fmt.Sprint(i)))[0]; res.Len() == 1 {
				began, _ := res.Values[0].Int()
				late = append(late, time.Since(time.Unix(0, began)))
				there = true
			}
		}
	}
	slices.Sort(late)
	t.Logf("from the begin of a commit to its row in another process: half within %v, 99 of 100 within %v", late[n/2], late[n-2])
}
