package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

const (
	rule        = "lockout"
	maxFailures = 3

	// Types of events.
	loginFailed = "login:failed"
	hourBegan   = "hour:began"

	// Kinds of documents.
	progressKind   = "progress"      // by rule: the position of the last event evaluated
	stateKind      = "state:" + rule // by user: the positions of the failed logins
	deadLetterKind = "dead-letter"   // by rule and position: why the event was skipped
	scheduleKind   = "schedule"      // by schedule: its last tick
)

type failure struct {
	User string `json:"user"`
}

// worker is one of any number of processes.
type worker struct {
	name    string
	ws      *workspace.Store
	runs    *rules.Store
	now     func() time.Time
	lockOut func(ctx context.Context, user string) error // may be called again after a crash
}

// poll does what is due. A service calls it in a loop.
func (w *worker) poll(ctx context.Context) error {
	// The lease only spares the other workers the effort; the transaction makes it correct.
	mine, err := w.ws.AcquireLease(ctx, logins, "evaluate", w.name, 30*time.Second)
	if mine {
		err = w.runs.Transact(ctx, logins, func(ctx context.Context, tx *rules.Tx) error {
			now := w.now()
			if err := tick(ctx, tx, now); err != nil {
				return err
			}
			return advance(ctx, tx, now)
		})
	}
	if err != nil {
		return err
	}
	due, err := w.runs.Due(ctx, w.now(), 10, rules.Policy{Ordered: []string{rule}})
	for _, found := range due {
		err = errors.Join(err, w.execute(ctx, found))
	}
	return err
}

// tick appends one event an hour.
func tick(ctx context.Context, tx *rules.Tx, now time.Time) error {
	hour := now.Truncate(time.Hour)
	last, _, err := workspace.Load[time.Time](ctx, tx.Tx, scheduleKind, "hourly")
	if err != nil || !hour.After(last) {
		return err
	}
	entry, err := workspace.NewEntry(hourBegan, struct{}{})
	if err != nil {
		return err
	}
	return errors.Join(tx.Append(ctx, entry), workspace.Save(tx.Tx, scheduleKind, "hourly", hour))
}

// advance evaluates the next events and saves how far it got.
func advance(ctx context.Context, tx *rules.Tx, now time.Time) error {
	position, _, err := workspace.Load[int64](ctx, tx.Tx, progressKind, rule)
	if err != nil {
		return err
	}
	events, err := tx.Read(ctx, workspace.Query{After: position, Types: []string{loginFailed, hourBegan}, Limit: 100})
	if err != nil || len(events) == 0 {
		return err
	}
	for _, event := range events {
		if err := evaluate(ctx, tx, event, now); err != nil {
			return err
		}
	}
	return workspace.Save(tx.Tx, progressKind, rule, events[len(events)-1].Seq)
}

// evaluate is the rule. An event that it cannot use becomes a dead letter and blocks nothing.
func evaluate(ctx context.Context, tx *rules.Tx, event workspace.Envelope, now time.Time) error {
	if event.Type == hourBegan {
		return tx.Clear(stateKind)
	}
	id := fmt.Sprintf("%s-%d", rule, event.Seq)
	login, err := workspace.Decode[failure](event)
	if err != nil {
		return workspace.Save(tx.Tx, deadLetterKind, id, err.Error())
	}
	matched, _, err := workspace.Load[[]int64](ctx, tx.Tx, stateKind, login.User)
	if errors.Is(err, workspace.ErrInvalid) {
		return workspace.Save(tx.Tx, deadLetterKind, id, "no valid user")
	} else if err != nil {
		return err
	}
	if matched = append(matched, event.Seq); len(matched) < maxFailures {
		return workspace.Save(tx.Tx, stateKind, login.User, matched)
	}
	run := rules.Run{ID: id, Rule: rule, ScopeKey: login.User, FiredSeq: event.Seq, Matched: matched, Status: rules.Pending, NextAttemptAt: now}
	return errors.Join(tx.SaveRuns(run), tx.Delete(stateKind, login.User))
}
