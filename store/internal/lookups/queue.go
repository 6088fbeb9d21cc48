package lookups

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// queue batches the lookups of one kind.
type queue struct {
	sharer *Sharer
	kind   kind
	// The sharer's lock guards the writes to these two.
	callers int
	batcher lookupBatcher // nil until a caller has to wait

	resultBytes sync.Map // by the SQL of a statement: the size of its latest result
}

// lookupBatcher is a *batcher.Batcher, which each importer would compile again if a field had that type.
type lookupBatcher interface {
	Submit(context.Context, *ticket) error
	Withdraw(*ticket, error) bool
	ResultsComing([]*ticket)
	Close(context.Context) error
}

type ticket = batcher.Ticket[*lookup]

type lookup struct {
	ticket ticket
	ctx    context.Context
	stmts  []engine.Statement
	answer chan answer
}

type answer struct {
	results     []engine.Result
	err         error
	mustGoAlone bool // the shared request has failed, perhaps because of another lookup
}

// reply answers the caller, unless it has an answer already.
func (l *lookup) reply(a answer) {
	select {
	case l.answer <- a:
	default:
	}
}

func (q *queue) start() {
	b, _ := batcher.New(batcher.Config[*lookup]{ // It refuses only negative bounds.
		MaxBytes: max(0, q.sharer.traits.MaxBatchBytes),
		InFlight: q.sharer.slots,
		Flush:    q.flush,
		// If the engine panics again, it does so on the goroutine of the caller at fault.
		Panicked: func(batch []*ticket, _ any) {
			for _, t := range batch {
				t.Item.reply(answer{mustGoAlone: true})
			}
		},
	})
	if !nature.ReadCostsOf(q.sharer.eng).AreRateLimited {
		hidden.Of(b).BeEager() // Otherwise a few dozen callers would each wait for a good part of a round trip.
	}
	q.batcher = b
}

// await queues a lookup, and waits until it has an answer or ctx ends.
func (q *queue) await(ctx context.Context, stmts []engine.Statement) answer {
	l := &lookup{ctx: ctx, stmts: stmts, answer: make(chan answer, 1)}
	l.ticket.Item = l
	for _, stmt := range stmts {
		l.ticket.Size += len(stmt.SQL) + sizeOf(stmt.Args)
	}
	// The batcher stays open while it has callers, so only the end of ctx makes Submit fail.
	if q.batcher.Submit(ctx, &l.ticket) == nil {
		select {
		case a := <-l.answer:
			return a
		case <-ctx.Done():
			q.batcher.Withdraw(&l.ticket, ctx.Err())
		}
	}
	err := &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: failure.WithTrouble(q.sharer.eng, retry.Ended(ctx))}
	if ctx.Err() == context.DeadlineExceeded { // A caller that cancels has not found the database unavailable.
		err.Reason = engine.ErrUnavailable
	}
	return answer{err: err}
}

func (q *queue) flush(ctx context.Context, batch []*ticket) {
	for rest := batch; len(rest) > 0; {
		n := q.fitting(rest)
		part := rest[:n]
		rest = rest[n:]
		results, err := q.request(ctx, part)
		if len(rest) == 0 {
			q.batcher.ResultsComing(batch)
		}
		q.distribute(part, results, err)
	}
}

// request sends lookups together. It is cancelled once all their callers have left.
func (q *queue) request(ctx context.Context, part []*ticket) ([]engine.Result, error) {
	ctx, cancel := context.WithCancel(q.kind.flags.Mark(ctx))
	defer cancel()
	var waiting atomic.Int64
	waiting.Store(int64(len(part)))
	onLeaving := func() {
		if waiting.Add(-1) == 0 {
			cancel()
		}
	}
	var stmts []engine.Statement
	for _, t := range part {
		stmts = append(stmts, t.Item.stmts...)
		stop := context.AfterFunc(t.Item.ctx, onLeaving)
		defer stop()
	}
	return q.sharer.send(ctx, q.kind.level, stmts)
}

// distribute gives each lookup its own results.
func (q *queue) distribute(part []*ticket, results []engine.Result, err error) {
	for _, t := range part {
		l := t.Item
		switch {
		case l.ctx.Err() != nil && err != nil: // The caller reports the end of its own context.
		case errors.Is(err, engine.ErrUnavailable), errors.Is(err, engine.ErrClosed):
			l.reply(answer{err: err})
		case err != nil:
			l.reply(answer{mustGoAlone: true})
		default:
			own := slices.Clip(results[:len(l.stmts)])
			results = results[len(own):]
			for i, stmt := range l.stmts {
				q.resultBytes.Store(stmt.SQL, sizeOf(own[i].Values))
			}
			l.reply(answer{results: own})
		}
	}
}

// An rqlite node builds a whole response in memory, and a leader that is busy with hundreds of megabytes loses its
// followers. So a request ends where its results would exceed maxResponseBytes, if each is as large as the last one
// of its statement.
const (
	maxResponseBytes = 8 << 20
	unknownBytes     = maxResponseBytes / 32
)

// fitting returns how many of the lookups go into the next request, which is at least one.
func (q *queue) fitting(lookups []*ticket) int {
	total := 0
	for i, t := range lookups {
		for _, stmt := range t.Item.stmts {
			if size, isKnown := q.resultBytes.Load(stmt.SQL); isKnown {
				total += size.(int)
			} else {
				total += unknownBytes
			}
		}
		if total > maxResponseBytes {
			return max(1, i)
		}
	}
	return len(lookups)
}

func sizeOf(values []engine.Value) (bytes int) {
	for _, v := range values {
		bytes += v.Size()
	}
	return bytes
}
