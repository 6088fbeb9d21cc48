package client

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// tuning holds the settings of [WithNodeTuning]. They are sent as a write, so that they reach the SQLite connection on
// which each node applies writes. They are sent repeatedly, because a node reopens that connection when it restarts or
// receives a snapshot.
var tuning = []engine.Statement{{SQL: "PRAGMA temp_store=2"}, {SQL: "PRAGMA cache_size=-65536"}}

const tuningInterval = time.Minute

// tune sends the settings once. They go without a transaction, and so never with another write: within one,
// SQLite may refuse to change temp_store, and that would undo the write on only some of the nodes.
func (e *Engine) tune(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, e.c.attemptTimeout)
	defer cancel()
	cl := call{op: "tune", method: http.MethodPost, path: "/db/execute", query: "redirect", isWrite: true, skipsRateLimit: true, maxResponse: maxProbeResponse}
	cl.decode = func(body []byte, _ version) *failure {
		_, f := readProbeResults(body, len(tuning))
		return f
	}
	return e.send(ctx, &cl, tuning)
}

// keepTuned tunes the nodes now, and periodically until the engine is closed or rqlite rejects the settings. It fails
// only if the first try fails permanently for another reason.
func (e *Engine) keepTuned(ctx context.Context) error {
	err := e.tune(ctx)
	if err != nil && !isTemporary(err) && !isRejectedSetting(err) {
		return err
	}
	e.c.running.Go(func() {
		for !isRejectedSetting(err) {
			if err != nil && !isTemporary(err) && e.c.lifetime.Err() == nil {
				e.c.log.Warn("rqlite nodes cannot be tuned", "error", err)
			}
			if !e.c.sleep(e.c.lifetime, tuningInterval) {
				return
			}
			err = e.tune(e.c.lifetime)
		}
		e.c.log.Warn("rqlite does not allow the settings of WithNodeTuning, so they are not sent again: remove the option", "error", causeOf(err))
	})
	return nil
}

func isRejectedSetting(err error) bool {
	_, isRejected := errors.AsType[*engine.StatementError](err)
	return isRejected
}

func isTemporary(err error) bool {
	return errors.Is(err, engine.ErrUnavailable) || errors.Is(err, engine.ErrOutcomeUnknown)
}
