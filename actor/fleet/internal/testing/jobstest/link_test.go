//go:build extra

package jobstest

import (
	"context"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// lossy is the way to a database that delays writes. If the database is remote, it also loses requests
// and responses, and delivers requests twice.
type lossy struct {
	engine.Engine
	remote         bool
	lost, repeated atomic.Int64

	mu   sync.Mutex
	rand *rand.Rand
}

func (l *lossy) intN(n int) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.rand.IntN(n)
}

func (l *lossy) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	delay := func() { time.Sleep(time.Duration(l.intN(20)) * time.Millisecond) }
	delay()
	defer delay()
	unknown := &engine.Error{Op: "exec", Outcome: engine.Unknown, Reason: engine.ErrUnavailable}
	switch fault := l.intN(20); {
	case !l.remote:
	case fault == 0:
		return nil, unknown
	case fault == 1:
		l.lost.Add(1)
		_, _ = l.Engine.Exec(ctx, stmts)
		return nil, unknown
	case fault == 2:
		l.repeated.Add(1)
		defer func() {
			delay() // so that other requests come in between
			_, _ = l.Engine.Exec(ctx, stmts)
		}()
	}
	return l.Engine.Exec(ctx, stmts)
}
