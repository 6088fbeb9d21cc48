package store

import (
	"context"
	"errors"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// FreeKey removes the reply to a call, and lets its key of [Store.PrepareSendOnce] be used again. It does neither unless the
// reply is there with this very data, so several processes may do it at once.
func (b bridge) FreeKey(ctx context.Context, key string, call *Send, callID, reply string) (err error) {
	const theReply = `quorate_replies WHERE execution_id=?1 AND call_id=?2 AND data=?3`
	now, digest := clock.Now(b.s.eng), plan.KeyOfSend(call.DefinitionID, call.ExecutionID, key)
	token, other := plan.OnceTokens(now, digest)
	ofKind, otherOfKind := plan.KindTokens(now, call.ExecutionID, digest, call.Event.Kind)
	args := query.Args(engine.Text, call.ExecutionID, callID, reply, token, other, ofKind, otherOfKind)
	stmts := []engine.Statement{
		{Name: "free key", SQL: `DELETE FROM quorate_sent WHERE EXISTS(SELECT 1 FROM ` + theReply + `) AND token IN (?4,?5,?6,?7)`, Args: args},
		{Name: "free key", SQL: `DELETE FROM ` + theReply, Args: args[:3]},
	}
	// The limit is for the call, so all attempts share it.
	ctx, cancel := context.WithTimeoutCause(ctx, b.s.timeLimit, failure.ErrTimeout)
	defer cancel()
	const attempts = 5
	for range attempts {
		_, err = b.s.exec(ctx, stmts)
		if mayPass := errors.Is(err, ErrOutcomeUnknown) || errors.Is(err, ErrUnavailable); !mayPass || ctx.Err() != nil {
			break
		}
	}
	return err
}
