package actor

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/base/overload"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// database is what a queue knows about the synchronous store that carries its requests.
type database struct {
	traits   engine.Traits
	limit    time.Duration
	isStrict bool // the user has chosen the limit
	trouble  troubleFunc
	// isCluster is set if the database is replicated, and trouble tells when requests do not reach it.
	isCluster bool
	// batchesLists is set if a shared request saves round trips.
	batchesLists bool
	// readsEagerly is set if more requests for reads shorten their wait without delaying writes.
	readsEagerly bool
}

func newDatabase(eng engine.Engine, limit time.Duration, isStrict bool) database {
	db := database{traits: eng.Traits(), limit: limit, isStrict: isStrict, trouble: troubleOf(eng)}
	_, reportsTrouble := eng.(engine.Troubled)
	db.isCluster = reportsTrouble && nature.IsReplicated(db.traits)
	db.batchesLists = !nature.IsEmbedded(db.traits)
	db.readsEagerly = db.batchesLists && !nature.ReadCostsOf(eng).AreRateLimited
	return db
}

func databaseOf(st *store.Store) database {
	return newDatabase(st.Engine(), st.TimeLimit(), hidden.Of(st).Limits().HasStrictTimeLimit)
}

// orBacklog returns a troubleFunc that names a long queue while the engine knows of no other cause.
func (t troubleFunc) orBacklog(backlog func() *overload.Backlog) troubleFunc {
	return func() error {
		if why := t(); why != nil {
			return why
		}
		if b := backlog(); b != nil {
			return b
		}
		return nil
	}
}

// expiryError returns the error of an operation that has run out of time in its queue. If the only known cause is a
// long queue, the error says so instead of calling the database unavailable.
func (t troubleFunc) expiryError() error {
	err := t.explain(errQueuedTooLong)
	if backlog, ok := errors.AsType[*overload.Backlog](err); ok {
		return backlogError{backlog}
	}
	return err
}

// backlogError matches the same errors as errQueuedTooLong, so that callers handle both alike. Its
// text does not claim that the database is unavailable.
type backlogError struct{ backlog *overload.Backlog }

func (e backlogError) Error() string {
	return fmt.Sprintf("it could not be sent within the store's time limit; %v", e.backlog)
}

func (backlogError) Unwrap() error { return errQueuedTooLong }

// isAnswer reports whether an operation that has ended with err got through to the database. A
// conflict or a refusal is as much an answer as a success.
func isAnswer(err error) bool {
	if err == nil {
		return true
	}
	wasInterrupted := errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled)
	return !wasInterrupted && !isRetryable(err) && !engine.HeldUp(err)
}

// backlogWarning logs that a queue is long, at most once a minute for all queues of a store.
type backlogWarning struct {
	log *slog.Logger

	mu   sync.Mutex
	next time.Time
}

func (w *backlogWarning) warn(queue string, b *overload.Backlog) {
	if b == nil || !w.isDue() {
		return
	}
	w.log.Warn("operations arrive faster than the database completes them; "+overload.Advice,
		"queue", queue, "length", b.Length, "delay", b.Delay.Round(time.Millisecond))
}

// isDue reports whether a warning may be logged now. If so, it suppresses further warnings for a minute.
func (w *backlogWarning) isDue() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	now := time.Now()
	if now.Before(w.next) {
		return false
	}
	w.next = now.Add(time.Minute)
	return true
}
