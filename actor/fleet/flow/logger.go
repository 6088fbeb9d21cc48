package flow

import (
	"context"
	"log/slog"
	"sync/atomic"
)

// A run that logs records in its header where the function last paused. A replay is muted until it has passed that
// entry, or pauses itself. Steps start only after that pause, so the logger never has to know who is calling it.

// logging is the state of the logger in one call of the function. Steps share it, hence the atomics.
type logging struct {
	isUsed  atomic.Bool
	isMuted atomic.Bool
	// lastStored is the index of the journal's last step, if the header records no pause. The replay is then muted up
	// to that step, because any log line before it was added by a deployment.
	lastStored int
}

// Logger returns the fleet's logger, with the attributes "definition" and "execution" (the run's id). It is silent
// while the function is replayed, and in [Check], so each line is written once. Inside a step it always writes. The
// logger may be used from any goroutine.
//
// A run's latest log lines may be repeated after a crash or a retry. In a lenient run (see [Check]), a deployment that
// adds or removes steps may also repeat or drop lines.
//
// Logging needs no journal entry, so you can add or remove it without a new version. It also works in a cancelled
// run. Logging after a step has failed does not prevent an operator from retrying the run at that step.
func (r *Run) Logger() *slog.Logger {
	r.logging.isUsed.Store(true)
	handler := replayFilter{r.m.process.Log.Handler(), &r.logging.isMuted}
	return slog.New(handler).With("definition", r.m.name, "execution", r.m.id)
}

// isRehearsal reports whether this call of the function only inspects the run.
func (r *Run) isRehearsal() bool { return r.dry || r.m.isChecked }

// muteReplay mutes a call of the function that starts by repeating an earlier one.
func (r *Run) muteReplay() {
	hasLogged := r.m.header.LoggedUpTo != 0 || r.m.header.LoggedAll
	if !hasLogged && !r.isRehearsal() {
		r.logging.lastStored = r.lastUnreached()
	}
	r.logging.isMuted.Store(hasLogged || r.isRehearsal() || r.logging.lastStored != 0)
}

// unmuteAtStep is called when the function reaches an entry.
func (r *Run) unmuteAtStep(o *operation) {
	if o.Index == r.logging.lastStored {
		r.logging.isMuted.Store(false)
	}
}

// unmuteAfterWait is called when the function gets past an entry for which it may have paused earlier.
func (r *Run) unmuteAfterWait(o *operation) {
	wasLastPause := o.Index == r.m.header.LoggedUpTo && !o.isDetached && !r.m.header.LoggedAll
	if wasLastPause && !r.isRehearsal() {
		r.logging.isMuted.Store(false)
	}
}

// noteLoggedUpTo records that the function pauses for an entry.
func (r *Run) noteLoggedUpTo(o *operation) {
	if r.isRehearsal() {
		return
	}
	r.logging.isMuted.Store(false)
	r.m.header.LoggedUpTo, r.m.header.LoggedAll = 0, false
	if r.logging.isUsed.Load() {
		r.m.header.LoggedUpTo = o.Index
	}
}

// noteLoggedAll is called when the function's goroutine ends. From then on only steps and compensations can log.
func (r *Run) noteLoggedAll() {
	r.logging.isMuted.Store(false)
	hasReturned := r.fault == nil && !r.unwinding
	if hasReturned && !r.isRehearsal() {
		r.m.header.LoggedAll = r.logging.isUsed.Load()
	}
}

// muteDeferredCalls mutes a function that is about to be unwound, unless that could drop the lines of a running step.
func (r *Run) muteDeferredCalls() {
	r.logging.isMuted.Store(r.isRehearsal() || len(r.m.executing) == 0)
}

// replayFilter drops all lines while the run is muted.
type replayFilter struct {
	slog.Handler
	isMuted *atomic.Bool
}

func (h replayFilter) Enabled(ctx context.Context, level slog.Level) bool {
	return !h.isMuted.Load() && h.Handler.Enabled(ctx, level)
}

func (h replayFilter) WithAttrs(attrs []slog.Attr) slog.Handler {
	return replayFilter{h.Handler.WithAttrs(attrs), h.isMuted}
}

func (h replayFilter) WithGroup(name string) slog.Handler {
	return replayFilter{h.Handler.WithGroup(name), h.isMuted}
}
