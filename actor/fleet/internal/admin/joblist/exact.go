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

// No table has the number of jobs in a state, since each commit would have to write it. Counting a long queue may take a
// second, and a page asks every two. So small counts are always read anew, and the large ones only as often as their cost allows.

// RestAfter returns for how long a read that took some time is not repeated. Two such reads together stay under 2 % of the
// database's time.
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

// Refine returns the result of [Count] with exact numbers where that has stopped, and how old those are. Where the exact count
// has failed, a number stays the lower bound that it says it is. So the census can be shown beside an error.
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

// Closer returns what is known from a count that may have stopped, and another that has gone further.
func Closer(quick, further store.Count) store.Count {
	if quick.More && further.N >= quick.N {
		return further
	}
	return quick
}

// claimRecount reports whether the caller has to count. Others go on with the last result meanwhile.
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
