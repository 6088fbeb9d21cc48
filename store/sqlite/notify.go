package sqlite

import (
	"context"
	"os"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/store/engine"
)

// Other processes watch the modification time of the database file. A watch on the log would fire for every commit,
// and before that commit can be seen.

var _ engine.Notifier = (*Engine)(nil)

// sqlNotify is never run: a connection that meets it notes the channel.
const sqlNotify = "SELECT ?1 AS quorate_notify"

// lookInterval is how often a listener looks at the file where the system cannot tell it
// of changes.
const lookInterval = 20 * time.Millisecond

// Notification returns a statement that sends a notification when its transaction commits. Run it
// with [Engine.Exec] to wake the callers of [Engine.Listen], in all processes, that passed the same
// channel name. It has no effect in [Engine.Query].
func (e *Engine) Notification(channel string) engine.Statement {
	return engine.Statement{SQL: sqlNotify, Args: []engine.Value{engine.Text(channel)}}
}

// notice is a notification that waits for its commit.
type notice struct {
	channel string
	topics  []topic.Topic
}

func noticeOf(ctx context.Context, channel string) notice {
	return notice{channel, enginectx.Topics(ctx, channel)}
}

// listeners are those who wait for notifications.
type listeners struct {
	mu  sync.Mutex
	all map[*listener]struct{}

	pacer topic.Pacer
}

type listener struct {
	channel string
	bell    chan struct{} // capacity 1
}

func (l *listener) ring() { bell.Ring(l.bell) }

// Listen calls wake when it starts listening, and after each notification. channel is the name of
// the notification channel to listen on. Send a notification by executing the statement that
// [Engine.Notification] returns for that name. Listen blocks until ctx ends or the engine is
// closed, and returns the reason.
//
// A notification updates the database file's modification time. Other processes notice that within
// a millisecond on Linux, and within 20 ms elsewhere. They cannot tell which channel was notified,
// so they wake the listeners of all channels.
func (e *Engine) Listen(ctx context.Context, channel string, wake func()) error {
	const op = "listen"
	if err := e.usable(op, ctx); err != nil {
		return err
	}
	l := &listener{channel: channel, bell: make(chan struct{}, 1)}
	var look <-chan time.Time
	watched := false
	if !e.memory {
		stop, err := watch(e.path, enginectx.Topics(ctx, channel), l.ring, e.listeners.pacer.SawBroadcast)
		if watched = err == nil; watched {
			defer stop()
		} else {
			ticker := time.NewTicker(lookInterval)
			defer ticker.Stop()
			look = ticker.C
		}
	}
	if !watched { // or else a commit of our own would wake it twice
		e.listeners.add(l)
		defer e.listeners.remove(l)
	}
	touched := e.touched()
	wake()
	for {
		select {
		case <-l.bell:
			wake()
		case now := <-look:
			// Two commits in short succession may leave the same time.
			if t := e.touched(); !t.Equal(touched) || now.Sub(t) < 2*lookInterval {
				touched = t
				wake()
			}
		case <-ctx.Done():
			return ended(op, ctx)
		case <-e.done:
			return closed(op)
		}
	}
}

func (s *listeners) add(l *listener) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.all == nil {
		s.all = make(map[*listener]struct{})
	}
	s.all[l] = struct{}{}
}

func (s *listeners) remove(l *listener) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.all, l)
}

// notify wakes the listeners that a commit's notices concern.
func (e *Engine) notify(notices []notice) {
	if len(notices) == 0 {
		return
	}
	if !e.memory {
		e.notifyProcesses(notices)
	}
	e.listeners.mu.Lock()
	defer e.listeners.mu.Unlock()
	for l := range e.listeners.all {
		for _, n := range notices {
			if l.channel == n.channel {
				l.ring()
			}
		}
	}
}

func (e *Engine) notifyProcesses(notices []notice) {
	pacer := &e.listeners.pacer
	for _, n := range notices {
		if n.topics == nil || !pacer.MayNarrow() || !touchTopics(e.path, n.topics) {
			touch(e.path)
			pacer.SawBroadcast()
			return
		}
	}
	pacer.Narrowed(func() { touch(e.path) })
}

// touched returns the file's time of modification.
func (e *Engine) touched() time.Time {
	if info, err := os.Stat(e.path); err == nil {
		return info.ModTime()
	}
	return time.Time{}
}
