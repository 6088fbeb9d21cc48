package store

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// A start with a claim is stored only if no other job or run holds its id: see claim.go in package plan.

func (e *Send) hasClaim() bool { return e.Event.Meta.Has(plan.ClaimKey) }

// takeClaim removes the claim from an event and returns it. A stored event must have none, since the retry of a failed job
// sends that event again.
func (e *Send) takeClaim(now time.Time) (*plan.Claim, error) {
	claim := new(plan.Claim)
	if _, err := e.Event.Meta.Get(plan.ClaimKey, claim); err != nil {
		return nil, &InvalidError{Field: "Event.Meta", Reason: "has the reserved key " + plan.ClaimKey}
	}
	claim.Now = now
	e.Event.Meta.Delete(plan.ClaimKey)
	return claim, nil
}

// encodeWithClaims is encodeSends for events that may have claims.
func (l *Limits) encodeWithClaims(sends []Send, now time.Time) (rows []plan.Send, size int, err error) {
	var claims []*plan.Claim
	for i := range sends {
		if !sends[i].hasClaim() {
			continue
		}
		if claims == nil {
			claims = make([]*plan.Claim, len(sends))
			sends = slices.Clone(sends) // The caller may commit them again.
		}
		if claims[i], err = sends[i].takeClaim(now); err != nil {
			return nil, 0, inList("Sends", i, err)
		}
	}
	if rows, size, err = l.encodeSends(nil, sends); err != nil {
		return nil, 0, err
	}
	for i, claim := range claims {
		rows[i].Claim = claim
	}
	return rows, size, nil
}

// prepareClaim is PrepareEnqueue for a start with a claim.
func (s *Store) prepareClaim(e Send) (*Write, error) {
	claim, err := e.takeClaim(clock.Now(s.eng))
	if err != nil {
		return nil, err
	}
	w, err := s.PrepareSend(e)
	if err != nil {
		return nil, err
	}
	w.encoded.Plain.Sends[0].Claim = claim
	w.encoded.ID = "~=" + e.ExecutionID // Two claims of one id never share a transaction.
	return w, nil
}

// claimTx is EnqueueTx for a start with a claim.
func (s *Store) claimTx(ctx context.Context, tx engine.Execer, e Send) (Receipt, error) {
	if err := s.checkTx(tx); err != nil {
		return Receipt{}, err
	}
	rows, _, err := s.limits.encodeWithClaims([]Send{e}, clock.Now(s.eng))
	if err != nil {
		return Receipt{}, err
	}
	if err := s.requireTransaction(ctx, tx); err != nil {
		return Receipt{}, err
	}
	var changed int64
	for _, st := range s.claimer.Within(rows[0]) {
		result, err := tx.ExecContext(ctx, st.SQL, driverArgs(st)...)
		if err == nil {
			changed, err = result.RowsAffected()
		}
		if err != nil {
			return Receipt{}, fmt.Errorf("enqueue %.200q in a transaction: %w", e.ExecutionID, explainDeadlock(err))
		}
	}
	if changed > 0 {
		s.sentWithin(ctx, tx)
	}
	return Receipt{ID: e.ExecutionID, Duplicate: changed == 0}, nil
}

// claimStatements is EnqueueStatements for a start with a claim.
func (s *Store) claimStatements(e Send) ([]engine.Statement, func([]engine.Result) (Receipt, error), error) {
	now := clock.Now(s.eng)
	rows, _, err := s.limits.encodeWithClaims([]Send{e}, now)
	if err != nil {
		return nil, nil, err
	}
	token := ids.OrderedAt(now) // It belongs to no process, so the verdict stays for a day.
	stmts := s.claimer.Repeatable(token, rows[0])
	if n, ok := s.eng.(engine.Notifier); ok {
		stmts = append(stmts, n.Notification(InboxChannel))
	}
	return stmts, func(results []engine.Result) (Receipt, error) {
		isStored, found := plan.Verdicts(results)[token]
		if !found {
			return Receipt{}, errNoReceipt()
		}
		return Receipt{ID: rows[0].ID, Duplicate: !isStored}, nil
	}, nil
}
