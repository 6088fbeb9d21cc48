package cleanup

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// Purger removes finished executions in small transactions. The zero value is ready, and safe for
// concurrent use.
//
// It knows what it costs to remove an execution, and so how many to remove at once. Where
// transactions take turns, one that removes a few mostly waits for those of others. It may be
// longer then, since theirs are, and what it has waited is nothing to rest from.
type Purger struct {
	mu     sync.Mutex
	each   time.Duration // for one execution, by the fastest transaction of late
	atOnce int
}

const (
	// MinRemovals is the number of executions that a transaction removes when nothing competes with it.
	MinRemovals = 10
	pageSize    = 512
	// hurriedSize is for when removals fall behind: at the highest rates, the batches of others are as large.
	hurriedSize = 4 * pageSize
	// maxCommits bounds the commits that the executions of one transaction have had, and thereby their rows.
	maxCommits = 5000

	// quickRead is how long a look at the queues may take without a rest: it has mostly waited then.
	// Where a million events are due, it takes longer.
	quickRead = 50 * time.Millisecond
)

// Purge removes the victims, but for those that an event may start again. share is the part of the time
// that it may keep the database busy. refused is told of each that the database would not let go.
func (p *Purger) Purge(ctx context.Context, db DB, victims []*Victim, share float64, refused func(*Victim, error)) (int, error) {
	began := time.Now()
	if err := findAll(ctx, db, victims); err != nil {
		return 0, fmt.Errorf("delete executions: %w", err)
	}
	reading := time.Since(began) - quickRead
	n, err := p.removeAll(ctx, db, slices.DeleteFunc(victims, func(v *Victim) bool { return v.restarts }), purging, pace{share: share}, refused)
	if err == nil && reading > 0 && !retry.Sleep(ctx, restAfter(reading, share)) {
		err = retry.Ended(ctx)
	}
	return n, err
}

// Expire is like Purge, for victims that have expired. It does not rest after the deadline.
func (p *Purger) Expire(ctx context.Context, db DB, victims []*Victim, share float64, deadline time.Time, refused func(*Victim, error)) (int, error) {
	if len(victims) == 0 {
		return 0, nil
	}
	if err := db.search(ctx, searchOwn(db, victims)...); err != nil {
		return 0, fmt.Errorf("delete executions: %w", err)
	}
	return p.removeAll(ctx, db, victims, deleting, pace{share, deadline}, refused)
}

// pace is how fast to go: at a share of the database's time, but done by a deadline if it has one.
type pace struct {
	share    float64
	deadline time.Time
}

func (p *Purger) removeAll(ctx context.Context, db DB, victims []*Victim, extent extent, pace pace, refused func(*Victim, error)) (total int, err error) {
	for len(victims) > 0 {
		began := time.Now()
		hurry := !pace.deadline.IsZero() && !began.Before(pace.deadline)
		size := p.Size(victims)
		n, err := remove(ctx, db, victims[:size], extent)
		if err != nil && size > 1 && onlyOne(err) {
			size = 1 // find out which
			n, err = remove(ctx, db, victims[:size], extent)
		}
		if err != nil && !onlyOne(err) {
			p.startSmall()
			return total, err
		}
		if err != nil {
			refused(victims[0], err)
		}
		total, victims = total+n, victims[size:]
		rest := restAfter(p.Observe(size, time.Since(began), hurry), pace.share)
		if !pace.deadline.IsZero() {
			rest = min(rest, time.Until(pace.deadline))
		}
		if !retry.Sleep(ctx, rest) {
			return total, retry.Ended(ctx)
		}
	}
	return total, nil
}

// Size returns how many of the victims the next transaction takes.
func (p *Purger) Size(victims []*Victim) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	n, commits := 1, victims[0].commits()
	for ; n < min(max(p.atOnce, MinRemovals), len(victims)); n++ {
		commits += victims[n].commits()
		if commits > maxCommits {
			break
		}
	}
	return n
}

// commits estimates how many commits the execution has had. The version of a typed record does not show that.
func (v *Victim) commits() int64 {
	if !plan.CountsChanges(v.Version) {
		return 1
	}
	return v.Version
}

// appetite returns how many victims are worth reading at once.
func (p *Purger) appetite() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return max(p.atOnce, pageSize)
}

func (p *Purger) startSmall() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.atOnce = 0
}

// Observe notes how long a transaction took, and returns how much of that was work.
func (p *Purger) Observe(size int, took time.Duration, hurry bool) (work time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.each += p.each / 64
	if each := took / time.Duration(size); p.each == 0 || each < p.each {
		p.each = each
	}
	work = p.each * time.Duration(size)
	twice := 2 * max(p.atOnce, MinRemovals)
	switch {
	case hurry && took < time.Second:
		p.atOnce = min(twice, hurriedSize)
	case took > 4*work && took < time.Second:
		p.atOnce = min(twice, pageSize)
	default:
		p.atOnce /= 2
	}
	return work
}

// restAfter returns the pause that makes work take its share of the time.
func restAfter(work time.Duration, share float64) time.Duration {
	const forever = 50 * 365 * 24 * time.Hour
	return time.Duration(min(float64(work)/share-float64(work), float64(forever)))
}

// onlyOne reports whether an error may be about one of several executions.
func onlyOne(err error) bool { return failure.Splittable(err) || engine.HeldUp(err) }
