package workspace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/store/engine"
)

// A consumer keeps no position in memory. Each page is a transaction that reads the position, so a
// reset, a lost response, lost commits and other processes need no handling of their own. On every
// engine that transaction runs on a snapshot, because a lock would make appends wait for the handler.

// positionKind is the kind of the documents that have the positions of consumers.
const positionKind = "position"

// commitInterval spaces the transactions of all consumers of a store that have caught up. With one
// for each event, they would take as much of the database's time as the appends.
const commitInterval = 10 * time.Millisecond

// Consume handles each event of a log exactly once and in order, and waits for more. Any number of
// processes may call it with the same name. It passes a page of events to handle, and commits the
// handler's writes together with the consumer's position.
//
// handle may be called again for events whose transaction did not commit, on every engine. So it
// must write only through tx, and keep no state between calls. Each read through tx takes a request,
// and so does [Tx.Append], so make one call for the whole page. Appends do not wait for the handler,
// unless it looks at the end of the log and has lost to them twice: see [Store.Transact].
//
// A page has up to 1,000 events or 4 MiB. A larger event has a page to itself. Pages grow until they
// take half a second to a second longer than a single event, so a fixed cost per page does not keep
// them small. A page that has lost twice to other transactions of the workspace makes them wait
// until it is done.
//
// The position is the document with the kind "position" and the given name. Its value is the
// [Envelope.Seq] of the last handled event. To handle events again, change or delete it in a
// transaction. Running consumers notice that within [WithPollInterval]. If the database loses
// commits, they continue from the position that it has kept.
//
// Consume waits while the database is unavailable or full, and logs that. It never returns nil. If
// handle fails, nothing of its page is committed, and Consume returns the error unchanged. It also
// returns when ctx ends, or after a permanent failure such as [ErrErased], [ErrClosed], [ErrInvalid]
// or an [engine.StatementError]. The last page may have been committed then; the position tells.
func (s *Store) Consume(ctx context.Context, ref Ref, name string, handle func(ctx context.Context, tx *Tx, events []Envelope) error) error {
	if err := cmp.Or(ref.check(), checkName("consumer name", name), s.Outside(ctx)); err != nil {
		return err
	}
	if handle == nil {
		return invalid("handler", "is nil")
	}
	c := consumer{s: s, ref: ref, name: name, handle: handle, size: pageSizer{events: 1}}
	err := c.run(ctx)
	if failed, ok := errors.AsType[handlerError](err); ok {
		return failed.err
	}
	return fmt.Errorf("consume workspace %v as %q: %w", ref, name, err)
}

// handlerError hides a handler's error from the checks for failures that may pass.
type handlerError struct{ err error }

func (e handlerError) Error() string { return e.err.Error() }

// consumer is one call of Consume.
type consumer struct {
	s      *Store
	ref    Ref
	name   string
	handle func(context.Context, *Tx, []Envelope) error

	size      pageSizer
	hasRead   bool
	erasures  int64 // at its first read
	isFailing bool
}

// progress is how a step of a consumer ended.
type progress int

const (
	behind    progress = iota // it has handled a page, and more events follow
	caughtUp                  // it has handled the last page
	idle                      // there was nothing to handle
	overtaken                 // another process has moved the position
)

func (c *consumer) run(ctx context.Context) error {
	s := c.s
	l := s.watch.join(interest{ref: c.ref, hasDocuments: true})
	defer s.watch.leave(l)
	s.consumers.Add(1)
	defer s.consumers.Add(-1)
	for {
		if err := s.ended(ctx); err != nil {
			return err
		}
		began := s.watch.now(l)
		p, row, err := c.step(ctx)
		if err != nil {
			if err := c.survive(ctx, err); err != nil {
				return err
			}
			continue
		}
		c.isFailing = false
		switch p {
		case overtaken:
			s.pause(ctx, s.outagePause())
		case caughtUp, idle:
			s.pause(ctx, min(s.outagePause(), commitInterval*time.Duration(s.consumers.Load())))
		}
		if p != idle {
			continue
		}
		if err := s.wait(ctx, l, began, row); err != nil {
			return err
		}
	}
}

// survive returns an error that ends the consumer, or nil when it is time for the next step.
func (c *consumer) survive(ctx context.Context, err error) error {
	if _, isHandlers := errors.AsType[handlerError](err); isHandlers {
		return err
	}
	if err := c.s.ended(ctx); err != nil {
		return err
	}
	hasShrunk := c.size.shrink() // a timeout may be due to the size too
	if hasShrunk && errors.Is(err, engine.ErrTooLarge) {
		return nil
	}
	mayWorkLater := mayPass(err) || errors.Is(err, ErrOutcomeUnknown) || errors.Is(err, ErrConflict) || errors.Is(err, engine.ErrFull)
	if !mayWorkLater {
		return err
	}
	if !c.isFailing {
		c.s.log.Warn("workspace: a consumer cannot continue for now, and keeps trying", "workspace", c.ref, "consumer", c.name, "error", err)
	}
	c.isFailing = true
	c.s.pause(ctx, c.s.outagePause())
	return nil
}

// step handles the page after the stored position. It also returns the workspace's row from before.
func (c *consumer) step(ctx context.Context) (progress, snapshot, error) {
	s := c.s
	next, err := s.queues.Enter(ctx, c.ref)
	if err != nil {
		return 0, snapshot{}, err
	}
	defer next()
	h := holder{sparesAppends: true}
	defer s.release(ctx, c.ref, &h)
	// The first hold may have spared appends, although the handler then looked at the end of the log.
	const attempts = conflictsBeforeHold + 2
	var lastPosition int64
	for conflicts := range attempts {
		row, position, err := c.begin(ctx, &h, conflicts)
		switch {
		case err != nil:
			return 0, row, err
		case position == row.seq:
			return idle, row, nil
		case conflicts > 0 && position != lastPosition:
			return overtaken, row, nil
		}
		lastPosition = position
		var end int64
		isDone, err := s.attempt(ctx, c.ref, row, &h, func(ctx context.Context, tx *Tx) (err error) {
			end, err = c.handlePage(ctx, tx, position)
			return err
		})
		if err != nil {
			return 0, row, err
		}
		if !isDone {
			s.stats.reruns.Add(1)
			continue
		}
		c.size.committed()
		if end < row.seq {
			return behind, row, nil
		}
		return caughtUp, row, nil
	}
	s.stats.conflicts.Add(1)
	return 0, snapshot{}, &ConflictError{Ref: c.ref, Attempts: attempts}
}

// begin reads the workspace's row and the consumer's position.
func (c *consumer) begin(ctx context.Context, h *holder, conflicts int) (row snapshot, position int64, err error) {
	stmts := append(c.s.documentsNamed(c.ref, positionKind, []string{c.name}), askForErasures(c.ref))
	row, results, err := c.s.begin(ctx, c.ref, h, conflicts, stmts...)
	if err != nil {
		return row, 0, err
	}
	erasures, err := erasuresOf(&results[1])
	if err != nil {
		return row, 0, err
	}
	if c.hasRead && erasures > c.erasures {
		return row, 0, errErased
	}
	c.hasRead, c.erasures = true, erasures
	docs, err := documentsOf(results[:1])
	if err != nil || len(docs) == 0 {
		return row, 0, err
	}
	if err := strictjson.UnmarshalStandard(docs[0].Value, &position); err != nil {
		return row, 0, invalid("position", fmt.Sprintf("is not an integer: %v", err))
	}
	if position < 0 || position > row.seq {
		return row, 0, invalid("position", fmt.Sprintf("is %d, outside the log, which ends at %d", position, row.seq))
	}
	return row, position, nil
}

// handlePage passes the events after a position to the handler, and saves and returns the new position.
func (c *consumer) handlePage(ctx context.Context, tx *Tx, position int64) (int64, error) {
	bounds := pageBounds{after: position, events: min(int64(c.size.events), tx.base.seq-position), bytes: maxPageBytes}
	page, err := tx.events(ctx, bounds.statement(c.s.dialect(), c.ref))
	if err != nil {
		return 0, err
	}
	page = untilGap(page, position)
	if len(page) == 0 {
		return 0, errMissing(position + 1)
	}
	c.size.begin(len(page))
	err = c.handle(ctx, tx, envelopes(page))
	c.size.handled()
	if mayPass(tx.failed) {
		return 0, tx.failed
	}
	if err != nil {
		return 0, handlerError{err}
	}
	end := position + int64(len(page))
	return end, Save(tx, positionKind, c.name, end)
}
