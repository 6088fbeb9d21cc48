package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/erasure"
	"github.com/quorate/quorate/internal/sql/cleanup"
)

// Erased counts what an erasure has removed: stored executions, with their descendants; events, timers and messages that
// waited or were parked, such as the one of a job that had not ended; and replies to calls.
type Erased struct{ Executions, Events, Replies int }

// Erase removes an execution in any phase, with its descendants and all that belongs to them: see docs/cleanup.md.
// No cleanup and no compensation runs. Handlers that run are cancelled, and can store nothing. A parent that stays hears of the
// end. Erase is throttled, and recorded in the audit log. It returns nil once it finds nothing, also if there never was anything.
//
// After any error, call it again to finish. The error matches [store.ErrConflict] if events keep arriving.
//
// A handler, job, step or publisher may erase its own execution, if it passes its context. That execution goes last, so it is
// there to try again after an error. Once the call has returned nil, the context has ended and nothing more is stored of it.
func (f *Fleet) Erase(ctx context.Context, id string) (Erased, error) {
	n, err := f.erasure(id, false).Audited(ctx, f.tables())
	return Erased(n), err
}

// ErasePrefix is [Fleet.Erase] for all ids that begin with a text. End that with a separator: "customer/1" also covers
// "customer/17". The empty prefix is refused.
func (f *Fleet) ErasePrefix(ctx context.Context, prefix string) (Erased, error) {
	n, err := f.erasure(prefix, true).Audited(ctx, f.tables())
	return Erased(n), err
}

// Erase is for the CLI, which writes the audit log itself.
func (b bridge) Erase(ctx context.Context, text string, prefix bool, w cleanup.Witness) (cleanup.Removed, error) {
	e := b.f.erasure(text, prefix)
	e.Witness = w
	return e.Run(ctx, b.f.tables())
}

func (f *Fleet) erasure(text string, prefix bool) *erasure.Erasure {
	return &erasure.Erasure{Operator: f.control, Target: erasure.Target{Text: text, Prefix: prefix}}
}
