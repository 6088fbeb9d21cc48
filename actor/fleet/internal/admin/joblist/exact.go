package joblist

import (
	"context"
	"fmt"
	"maps"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// No table holds the number of jobs in a state, since each commit would have to write it. Counting a long queue may
// take a second, and a web page asks every two seconds. So small counts are always read again, and large ones only as
// often as their cost allows.

// RestAfter returns how long to wait before repeating a read that took the given time. Two such repeated reads together
// stay under 2 % of the database's time.
func RestAfter(took time.Duration) time.Duration { return 125 * took }

// exactTimeout bounds one exact count.
const exactTimeout = 30 * time.Second

// ExactCounts remembers the last exact count. Its zero value is ready for use, also by several goroutines.
type ExactCounts struct {
	mu           sync.Mutex
	byDefinition CountsByDefinition
	at, next     time.Time
	isCounting   bool
}

// Refine returns quick, a result of [Count], with exact numbers in place of the counts that have stopped at their
// limit. It also returns the age of the exact numbers. If the exact count fails, the numbers remain marked as lower
// bounds, so the result can be shown next to the error.
func (e *ExactCounts) Refine(ctx context.Context, s *store.Store, quick CountsByDefinition) (_ CountsByDefinition, age time.Duration, err error) {
	if !quick.Sum().All().More {
		return quick, 0, nil
	}
	if e.claimRecount() {
		err = e.recount(ctx, s)
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.byDefinition == nil {
		return quick, 0, err
	}
	refined := make(CountsByDefinition)
	for name, counts := range quick {
		refined[name] = maps.Clone(counts)
		for state, n := range counts {
			refined[name][state] = Closer(n, e.byDefinition[name][state])
		}
	}
	return refined, time.Since(e.at), err
}

// Closer returns further if quick has stopped at its limit and further is not smaller. Otherwise it returns quick.
func Closer(quick, further store.Count) store.Count {
	if quick.More && further.N >= quick.N {
		return further
	}
	return quick
}

// claimRecount reports whether the caller must count now. Other callers use the last result meanwhile.
func (e *ExactCounts) claimRecount() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.isCounting || time.Now().Before(e.next) {
		return false
	}
	e.isCounting = true
	return true
}

func (e *ExactCounts) recount(ctx context.Context, s *store.Store) error {
	ctx, cancel := context.WithTimeout(ctx, exactTimeout)
	defer cancel()
	began := time.Now()
	byDefinition, err := count(ctx, tables.Jobs{Store: s}, "", jobrows.MostCountedExactly)

	e.mu.Lock()
	defer e.mu.Unlock()
	e.byDefinition = byDefinition
	e.at = time.Now()
	e.next = began.Add(RestAfter(time.Since(began)))
	e.isCounting = false
	if err != nil {
		return fmt.Errorf("count jobs beyond a thousand: %w", err)
	}
	return nil
}
