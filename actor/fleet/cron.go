package fleet

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/lookup"
	"github.com/quorate/quorate/internal/cron"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

const maxExpression = 1024

// NextTick returns the first time after t that a schedule of [Step.Cron] names. Use it to check
// what a user has entered. Its errors match [store.ErrInvalid].
func NextTick(expr, zone string, t time.Time) (time.Time, error) {
	if len(expr) > maxExpression {
		return time.Time{}, &store.InvalidError{Field: "cron expression", Reason: fmt.Sprintf("is longer than %d bytes", maxExpression)}
	}
	var loc *time.Location
	if zone != "" {
		var err error
		if loc, err = cron.LoadZone(expr, zone); err != nil {
			return time.Time{}, err
		}
	}
	ticks, err := cron.Parse(expr, loc)
	switch {
	case err != nil:
		return time.Time{}, err
	case cron.Zone(ticks) == time.Local:
		return time.Time{}, &cron.Error{Expr: expr, Field: "time zone", Reason: "Local may differ between processes: use a name such as Europe/Berlin"}
	case cron.EndsWithYear(ticks):
		return time.Time{}, &cron.Error{Expr: expr, Reason: "six fields begin with seconds; leave the year out"}
	}
	next := ticks.Next(t)
	if next.IsZero() {
		return next, &cron.Error{Expr: expr, Reason: "has no further tick"}
	}
	return next, nil
}

// Cron sets a timer that repeats until [Step.Stop] or the end of the execution: its handler, see
// [OnTimer], runs at each tick of a cron expression such as "0 9 * * MON-FRI" or "@every 5m". zone
// is a name such as "Europe/Berlin"; "" means UTC. A wrong one, or a wrong expression, fails the step
// for good: see [NextTick].
//
// Missed ticks become one, and a tick that is parked or discarded does not end the schedule. Setting
// the same schedule again changes nothing. Any other timer of that name is replaced, with its parked
// ticks.
func (s *step) Cron(name, expr, zone string) {
	next, err := NextTick(expr, zone, notBeforeNow(s.Tick()))
	if name == "" {
		err = &store.InvalidError{Field: "name", Reason: "is empty"}
	}
	if err != nil {
		s.fail(Permanent(fmt.Errorf("the timer %q: %w", name, err)))
		return
	}
	if old, ok, _ := record.ScheduleOf(s.commit.Execution, name); ok && old.Expr == expr && old.Zone == zone && !s.hasLostTick(old) {
		return
	}
	s.Stop(name)
	s.setTick(name, record.Schedule{Expr: expr, Zone: zone, Tick: next})
}

// Tick returns, in UTC, the time for which a tick of [Step.Cron] was scheduled: the first, if several
// were missed. It is the same in each attempt and after a replay. For other events it is zero.
func (s *step) Tick() (t time.Time) { return record.TickOf(&s.event) }

// notBeforeNow keeps a clock that is behind from repeating a tick.
func notBeforeNow(t time.Time) time.Time {
	if now := time.Now(); now.After(t) {
		return now
	}
	return t
}

// hasLostTick reports whether an overdue tick was removed by something that knows no schedules.
func (s *step) hasLostTick(c record.Schedule) bool {
	if c.Key == s.event.ID || c.Tick.After(time.Now()) {
		return false
	}
	e, err := lookup.Events{Store: s.family.store, ID: s.id}.FindLasting(s.family.ctx, func(e *store.InboxEntry) bool { return e.Event.ID == c.Key })
	if err != nil {
		s.fail(unreachable{err})
	}
	return e == nil
}

// setTick sends the tick that c names. It stops nothing, so parked ticks stay.
func (s *step) setTick(name string, c record.Schedule) {
	e, err := s.newEvent(record.TimerPrefix+name, nil)
	if err != nil {
		return
	}
	x := s.commit.Execution
	s.fail(Permanent(record.SetSchedule(x, name, c, &e)))
	s.commit.Sends = append(s.commit.Sends, store.Send{DefinitionID: x.DefinitionID, ExecutionID: s.id, Event: e, At: notBeforeNow(c.Tick.UTC()), Name: name})
}

// successor is the tick that follows a pending one. Its Key is still that one's.
type successor struct {
	name string
	record.Schedule
}

// successorOf returns nil unless e is the pending tick of a schedule.
func successorOf(x *store.Execution, e *store.InboxEntry) (*successor, error) {
	if !record.IsTick(&e.Event) || x.Status.Finished() {
		return nil, nil
	}
	name := strings.TrimPrefix(e.Event.Kind, record.TimerPrefix)
	c, ok, _ := record.ScheduleOf(x, name)
	if !ok || c.Key != e.Event.ID {
		return nil, nil
	}
	var err error
	if c.Tick, err = NextTick(c.Expr, c.Zone, notBeforeNow(c.Tick)); err != nil { // this host may lack the zone
		return nil, mismatchError{fmt.Errorf("this program cannot find the next tick of the timer %q: %w", name, err)}
	}
	return &successor{name, c}, nil
}

// repeat sets the next tick, unless the step has ended or replaced the schedule.
func (s *step) repeat(next *successor) {
	if next == nil || s.commit.Execution.Status.Finished() {
		return
	}
	if c, _, _ := record.ScheduleOf(s.commit.Execution, next.name); c.Key == next.Key {
		s.setTick(next.name, next.Schedule)
	}
}

// skipTick returns a step that lets a schedule go on without its tick e, or nil if none is needed.
func (f *Fleet) skipTick(ctx context.Context, e *store.InboxEntry) (*step, error) {
	if !record.IsTick(&e.Event) {
		return nil, nil
	}
	x, err := f.store.Load(ctx, e.ExecutionID).Await(ctx)
	if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrInvalidData) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	next, err := successorOf(x, e)
	if next == nil {
		return nil, err
	}
	s := f.newStep(ctx, x)
	s.repeat(next)
	return s, s.err
}

// parkTick sets the next tick before e is parked. After a crash in between, e gets another attempt.
func (t *task) parkTick(e *store.InboxEntry) error {
	s, err := t.r.skipTick(t.r.ctx, e)
	if s == nil || err != nil {
		return err
	}
	done, err := t.r.store.Commit(t.r.ctx, &s.commit).Await(t.r.ctx)
	if attempt.Refused(err) {
		t.r.log.Error("fleet: a schedule stands still until its parked tick is replayed or discarded", "definition", t.q.name, "execution", t.id, "error", err)
		return nil
	}
	if err == nil {
		t.state = done.Execution()
	}
	return err
}

// discardTick replaces a pending tick with the next. It leaves other events alone.
func (f *Fleet) discardTick(ctx context.Context, e *store.InboxEntry) error {
	err := f.retryConflicts(ctx, func() error {
		s, err := f.skipTick(ctx, e)
		if s == nil || err != nil {
			return err
		}
		s.commit.Take(e)
		return f.commitStep(ctx, s)
	})
	if errors.Is(err, store.ErrGone) {
		return nil
	}
	return err
}

// describeSchedules returns a sentence for each repeating timer, each with a space in front.
func describeSchedules(x *store.Execution) string {
	if x == nil || x.Status.Finished() {
		return ""
	}
	var text strings.Builder
	for _, name := range record.Scheduled(x) {
		c, _, _ := record.ScheduleOf(x, name)
		fmt.Fprintf(&text, " Its timer %q repeats on the schedule %q", name, c.Expr)
		if c.Zone != "" {
			text.WriteString(" in " + c.Zone)
		}
		text.WriteString(".")
	}
	return text.String()
}
