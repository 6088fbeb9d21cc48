package workspace

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/store/engine"
)

// channel carries the notifications for all workspaces. They say only that it is worth
// looking.
const channel = topic.WorkspaceChannel

// pollHeads looks for events of other processes, in intervals, until no subscription waits.
func (s *Store) pollHeads() {
	w := &s.watch
	ctx, stop := context.WithCancel(s.closing)
	var listener sync.WaitGroup
	defer listener.Wait()
	defer stop()
	if s.notify != nil {
		listener.Go(func() { s.listen(ctx) })
	}
	for {
		s.pollPause()
		refs := s.beginPoll()
		if len(refs) == 0 {
			return
		}
		err := s.pollOnce(refs)
		switch {
		case err == nil:
		case !mayPass(err):
			w.fail(err)
			return
		case s.notify != nil:
			// The notification is used up and does not come again.
			retry.Sleep(s.closing, s.outagePause())
			s.kick()
		}
	}
}

// beginPoll returns the workspaces for which somebody waits. If there are none, the poller must end.
func (s *Store) beginPoll() []Ref {
	w := &s.watch
	w.mu.Lock()
	defer w.mu.Unlock()
	refs := make(map[Ref]struct{}, len(w.logs))
	for _, l := range w.logs {
		if len(l.waiters) > 0 && s.closing.Err() == nil {
			refs[l.ref] = struct{}{}
		}
	}
	w.polls++
	w.polling = len(refs) > 0
	return slices.Collect(maps.Keys(refs))
}

// pollPause waits for the next poll: an interval or, after a notification, at least a
// fiftieth of it (50 ms at most), so that many notifications cause one poll.
func (s *Store) pollPause() {
	least := min(s.poll/50, 50*time.Millisecond)
	retry.Sleep(s.closing, least)
	t := time.NewTimer(s.poll - least)
	defer t.Stop()
	select {
	case <-t.C:
	case <-s.watch.kick:
	case <-s.closing.Done():
	}
}

// listen turns notifications into kicks while the poller runs. If listening fails,
// it tries again after ever longer pauses.
func (s *Store) listen(ctx context.Context) {
	least := max(s.poll, time.Second)
	pause := least
	for {
		began := time.Now()
		err := s.notify.Listen(ctx, channel, s.kick)
		if ctx.Err() != nil || errors.Is(err, engine.ErrClosed) {
			return
		}
		if errors.Is(err, errors.ErrUnsupported) {
			s.watch.notice.Do(func() { s.log.Info("workspace: notifications are not available; polling instead", "reason", err) })
			return
		}
		s.log.Warn("workspace: listening for notifications failed; polling until it works again", "error", err)
		if time.Since(began) > pause {
			pause = least
		}
		if !retry.Sleep(ctx, pause) {
			return
		}
		pause = max(least, min(2*pause, time.Minute))
	}
}

// kick makes the poller look soon.
func (s *Store) kick() {
	bell.Ring(s.watch.kick)
}

// outagePause is the pause after a failure that may pass.
func (s *Store) outagePause() time.Duration { return min(s.poll, time.Second) }

// mayPass reports whether the database may be able to answer later.
func mayPass(err error) bool {
	if errors.Is(err, engine.ErrClosed) {
		return false
	}
	return errors.Is(err, engine.ErrUnavailable) || errors.Is(err, context.DeadlineExceeded)
}

// fail wakes all subscriptions that wait, with what ended the poller. The next one that waits
// starts another poller.
func (w *watch) fail(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.polling = false
	for _, l := range w.logs {
		l.wakeAll(err)
	}
}

// pollOnce asks for the heads of logs.
func (s *Store) pollOnce(refs []Ref) error {
	ctx, cancel := context.WithTimeout(s.closing, max(s.poll, 10*time.Second))
	defer cancel()
	s.stats.polls.Add(1)
	results, err := s.query(ctx, engine.Weak, headStatements(refs)...)
	if err != nil {
		return err
	}
	found := make(map[Ref]snapshot, len(refs))
	for _, ref := range refs {
		found[ref] = snapshot{}
	}
	for i := range results {
		r := rows{res: &results[i]}
		for r.next() {
			ref := Ref{Tenant: r.text("tenant_id"), Workspace: r.text("workspace_id")}
			found[ref] = snapshot{seq: r.int("head_seq"), ts: r.int("head_ts"), token: r.text("token"), hold: r.text("hold")}
		}
		if r.err != nil {
			return r.err
		}
	}
	s.watch.compare(found)
	return nil
}

// compare wakes those who have read another version of a workspace's row than a poll has.
func (w *watch) compare(found map[Ref]snapshot) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, l := range w.logs {
		row, wasPolled := found[l.ref]
		for woken, seen := range l.waiters {
			if wasPolled && l.differs(seen, row) {
				woken <- nil
				delete(l.waiters, woken)
			}
		}
	}
}

// headStatements ask for the heads of logs, in lists of a few sizes, as [list] does.
func headStatements(refs []Ref) []engine.Statement {
	var stmts []engine.Statement
	for part := range slices.Chunk(refs, maxList) {
		n := 1
		for n < len(part) {
			n *= 2
		}
		var b strings.Builder
		a := make([]engine.Value, 0, 2*n)
		b.WriteString("WITH q(tenant_id,workspace_id) AS (VALUES ")
		for i := range n {
			ref := part[min(i, len(part)-1)]
			if i > 0 {
				b.WriteByte(',')
			}
			b.WriteString("(?" + strconv.Itoa(2*i+1) + ",?" + strconv.Itoa(2*i+2) + ")")
			a = append(a, engine.Text(ref.Tenant), engine.Text(ref.Workspace))
		}
		b.WriteString(") SELECT w.tenant_id AS tenant_id,w.workspace_id AS workspace_id,w.head_seq AS head_seq,w.head_ts AS head_ts,w.token AS token,w.hold AS hold" +
			" FROM q CROSS JOIN quorate_ws_workspaces w WHERE w.tenant_id=q.tenant_id AND w.workspace_id=q.workspace_id")
		stmts = append(stmts, engine.Statement{SQL: b.String(), Args: a})
	}
	return stmts
}
