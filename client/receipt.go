package client

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/forwarded"
	"github.com/quorate/quorate/store/engine"
)

// A follower may forward a write twice. So a write that goes through a gateway first inserts a
// receipt, a random token, on which every later copy of the request fails.
//
// The follower reports only its last attempt. So "not leader" counts as an unknown outcome, and a refused write is
// not applied only once another request has used up its receipt.

var errNeedsReceipt = errors.New("the write would be forwarded without a receipt")

// execWithReceipt is Exec for a write that may be forwarded.
func (e *Engine) execWithReceipt(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	receipt := forwarded.NewReceipt()
	results, err := e.exec(ctx, slices.Concat(receipt, stmts), len(receipt))
	if err == nil {
		return results[len(receipt):], nil
	}
	engineErr, ok := errors.AsType[*engine.Error](err)
	if !ok {
		return nil, err
	}
	isRefused := engineErr.Outcome == engine.NotApplied && engineErr.Reason == nil && refusedByDatabase(err)
	switch {
	case errors.Is(err, engine.ErrInvalid):
		_, engineErr.Err = appendStatements(nil, stmts) // Encode again without the receipt, to get the caller's statement index.
	case isRefused:
		// Another copy of the write may still arrive and succeed. Using up the receipt stops it.
		if _, receiptErr := e.exec(ctx, receipt, len(receipt)); receiptErr != nil {
			return nil, &engine.Error{Op: "exec", Outcome: engine.Unknown, Reason: engine.ErrUnavailable,
				Err: errors.Join(ctx.Err(), fmt.Errorf("a forwarded write was refused (%v), but another copy of it cannot be ruled out: %v", engineErr.Err, causeOf(receiptErr)))}
		}
	}
	return nil, err
}

func refusedByDatabase(err error) bool {
	var statement *engine.StatementError
	var request *ServerError
	return errors.As(err, &statement) || errors.As(err, &request)
}

// adjustForReceipt translates the failure of a request whose first n statements were a receipt, so that it refers to
// the caller's statements. A duplicate receipt means that another copy of the write was applied.
func (f *failure) adjustForReceipt(n int) *failure {
	switch err := f.err.(type) {
	case *DecodeError:
		err.Statement -= n
	case *engine.StatementError:
		switch {
		case err.Index >= n:
			err.Index -= n
		case strings.Contains(err.Message, "UNIQUE constraint failed: quorate_forwarded.token"):
			return &failure{outcome: engine.Applied, reason: engine.ErrUnavailable, err: errors.New("a follower forwarded the write twice, and the results of the first copy are lost")}
		default:
			f.reason = engine.ErrProtocol
			f.err = fmt.Errorf("writes must be forwarded to the leader, which needs the table quorate_forwarded: %s", err.Message)
		}
	}
	return f
}
