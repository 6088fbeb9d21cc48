//go:build extra

package cost

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// network connects stores to a real database in fake time. Each request takes a millisecond and has an instant of its own,
// at which all other goroutines wait. So batches, polls and renewals do not depend on the machine's speed.
type network struct {
	source engine.Source
	// echoes tells that a store hears its own notifications. The polls that follow matter under light load.
	echoes bool

	mu          sync.Mutex
	lastArrival time.Time
	listeners   map[*steady]func()
}

func (n *network) open(ctx context.Context) (engine.Engine, error) {
	eng, err := n.source(ctx)
	if err != nil {
		return nil, err
	}
	return &steady{eng.(engine.Notifier), n}, nil
}

func (n *network) travel() {
	n.mu.Lock()
	wait := max(time.Millisecond, time.Until(n.lastArrival)+time.Microsecond)
	n.lastArrival = time.Now().Add(wait)
	n.mu.Unlock()
	time.Sleep(wait)
}

func (n *network) wakeListeners(writer *steady, stmts []engine.Statement) {
	hearsItself := n.echoes && stmts[len(stmts)-1].SQL == writer.Notification(store.InboxChannel).SQL
	n.mu.Lock()
	defer n.mu.Unlock()
	for listener, wake := range n.listeners {
		if listener != writer || hearsItself {
			wake()
		}
	}
}

// steady is one store's engine on a network.
type steady struct {
	engine.Notifier
	*network
}

func (s *steady) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	s.travel()
	return s.Notifier.Query(ctx, level, stmts)
}

func (s *steady) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	s.travel()
	defer s.wakeListeners(s, stmts)
	return s.Notifier.Exec(ctx, stmts)
}

// Listen hears of the other stores' writes. The engine's own would read from a socket, which stops fake time.
func (s *steady) Listen(ctx context.Context, _ string, wake func()) error {
	s.mu.Lock()
	s.listeners[s] = wake
	s.mu.Unlock()
	wake()

	<-ctx.Done()
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.listeners, s)
	return ctx.Err()
}
