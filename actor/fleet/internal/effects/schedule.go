package effects

import (
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/requestlog"
	"github.com/quorate/quorate/internal/base/cron"
	"github.com/quorate/quorate/store"
)

// A repeating timer is a record.Schedule in its execution's History, and one row of the inbox. The next tick is set
// when the pending one is handled, parked or discarded. A tick that is replayed later is no longer the pending one,
// so it cannot start a second series.

const maxExpression = 1024

// NextTick is fleet.NextTick.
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

// Cron sets a timer that repeats.
func (s *Step) Cron(name, expr, zone string) {
	s.ApplyRestored()
	s.cron(name, expr, zone)
	s.logRequest(requestlog.Request{Kind: requestlog.Cron, Name: name, Value: expr, Zone: zone})
}

func (s *Step) cron(name, expr, zone string) {
	next, err := NextTick(expr, zone, notBeforeNow(record.TickOf(&s.Event)))
	if name == "" {
		err = &store.InvalidError{Field: "name", Reason: "is empty"}
	}
	if err != nil {
		s.Check(fault.Permanent(fmt.Errorf("the timer %q: %w", name, err)))
		return
	}
	old, ok, _ := record.ScheduleOf(s.Commit.Execution, name)
	unchanged := ok && old.Expr == expr && old.Zone == zone
	if unchanged && !s.hasLostTick(old) {
		return
	}
	s.stop(name)
	s.setTick(name, record.Schedule{Expr: expr, Zone: zone, Tick: next})
}

// notBeforeNow returns t or the current time, whichever is later. That prevents a clock that is behind from repeating a
// tick.
func notBeforeNow(t time.Time) time.Time {
	if now := time.Now(); now.After(t) {
		return now
	}
	return t
}

// hasLostTick reports whether an overdue tick was removed by code that ignores schedules.
func (s *Step) hasLostTick(c record.Schedule) bool {
	if c.Key == s.Event.ID || c.Tick.After(time.Now()) {
		return false
	}
	e, err := lookup.Events{Store: s.Family.store, ID: s.ID}.FindLasting(s.Family.ctx, func(e *store.InboxEntry) bool { return e.Event.ID == c.Key })
	if err != nil {
		s.Check(fault.Unreachable(err))
	}
	return e == nil
}

// setTick sends the tick that c names. It stops nothing, so parked ticks stay.
func (s *Step) setTick(name string, c record.Schedule) {
	e, err := s.newEvent(record.TimerPrefix+name, nil)
	if err != nil {
		return
	}
	x := s.Commit.Execution
	s.Check(fault.Permanent(record.SetSchedule(x, name, c, &e)))
	s.Commit.Sends = append(s.Commit.Sends, store.Send{DefinitionID: x.DefinitionID, ExecutionID: s.ID, Event: e, At: notBeforeNow(c.Tick.UTC()), Name: name})
}

// Successor is the tick that follows a pending one. Its Key is still the pending tick's key.
type Successor struct {
	name string
	record.Schedule
}

// SuccessorOf returns the tick that follows e. That is the schedule's first tick after until, so any ticks between e
// and until are skipped. It returns nil if x has finished, or if e is not the pending tick of one of its schedules.
func SuccessorOf(x *store.Execution, e *store.InboxEntry, until time.Time) (*Successor, error) {
	if !record.IsTick(&e.Event) || x.Status.Finished() {
		return nil, nil
	}
	name := strings.TrimPrefix(e.Event.Kind, record.TimerPrefix)
	c, ok, _ := record.ScheduleOf(x, name)
	if !ok || c.Key != e.Event.ID {
		return nil, nil
	}
	if c.Tick.After(until) { // this clock may be behind
		until = c.Tick
	}
	c.Last = c.Tick
	var err error
	if c.Tick, err = NextTick(c.Expr, c.Zone, until); err != nil { // this host may lack the zone
		return nil, fault.Mismatch(fmt.Errorf("this program cannot find the next tick of the timer %q: %w", name, err))
	}
	return &Successor{name, c}, nil
}

// FirstSkipped returns the earliest tick between the pending one and its successor, and reports whether there is any.
func (next *Successor) FirstSkipped() (time.Time, bool) {
	first, err := NextTick(next.Expr, next.Zone, next.Last)
	return first, err == nil && first.Before(next.Tick)
}

// Repeat sets the next tick, unless the step has ended or replaced the schedule.
func (s *Step) Repeat(next *Successor) {
	if next == nil || s.Commit.Execution.Status.Finished() {
		return
	}
	if c, _, _ := record.ScheduleOf(s.Commit.Execution, next.name); c.Key == next.Key {
		s.setTick(next.name, next.Schedule)
	}
}
