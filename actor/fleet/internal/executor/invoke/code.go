package invoke

import (
	"context"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/requestlog"
	"github.com/quorate/quorate/store"
)

// Work has the same fields as fleet.Work, so that it can be converted to that type.
type Work struct {
	Definition, ID, Kind, Step, Key string
	Attempt                         int
}

// Code is one attempt of the application's code: of a handler, a job's function or a workflow's step. It is also the
// context that the code receives, which is how functions such as fleet.Exec find the attempt.
type Code struct {
	context.Context
	// Call is the handler's call, or for a workflow's step the call of its turn.
	Call *Call

	stepName, key string // the name of a workflow's step, if it is one, and the idempotency key
	attempt       int
	streamToken   attemptToken   // identifies this attempt in the entries that it emits
	requestLog    requestlog.Log // the effects that the attempt has requested, for its checkpoints

	// The cursors of a workflow's step are created when it first uses one.
	cursorsOnce sync.Once
	cursors     *stepCursors
	cursorsErr  error

	mu   sync.Mutex
	step *effects.Step // collects the effects that the code requests; nil once the code has returned
}

type codeKey struct{}

// Value implements [context.Context], and lets [CodeOf] and [CallOf] find the attempt and its call.
func (c *Code) Value(key any) any {
	switch key {
	case codeKey{}:
		return c
	case callKey{}:
		return c.Call
	}
	return c.Context.Value(key)
}

// CodeOf returns the attempt that ctx is derived from, or nil. The attempt may have returned.
func CodeOf(ctx context.Context) *Code {
	c, _ := ctx.Value(codeKey{}).(*Code)
	return c
}

// Work describes the attempt for fleet.Current. It returns the zero value if c is nil.
func (c *Code) Work() Work {
	if c == nil {
		return Work{}
	}
	t, kind := c.Call.task, c.Call.Event.Event.Kind
	// A step reports the kind of its run's start, whichever event has caused the turn.
	if c.Call.InRun {
		kind = record.StartKind
	}
	return Work{Definition: t.Scheduled.Definition, ID: t.ID, Kind: kind, Step: c.stepName, Key: c.key, Attempt: c.attempt}
}

// OwnStarts lets a running job enqueue its own id again. It returns the sequence numbers of the start events that the
// job's commit will remove, so that they do not count as occupying the id. The result own is the job's start, and
// merged is a duplicate start that a unique job has merged, or 0. Both are 0 unless ctx belongs to a job or handler
// that is running at the given id.
func OwnStarts(ctx context.Context, id string) (own, merged int64) {
	c := CodeOf(ctx)
	if c == nil {
		return 0, 0
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	isRunningAtID := c.step != nil && c.step.ID == id
	if !isRunningAtID || c.Call.InRun {
		return 0, 0
	}
	if taken := c.step.Commit.Takes; len(taken) > 0 {
		merged = taken[0]
	}
	return c.Call.Event.Seq, merged
}

// Func is the application's code. It records the effects that it requests in s.
type Func func(ctx context.Context, s *effects.Step) error

// RunHandler calls do, the handler of the call's event, inside its middleware. s collects the effects that the handler
// requests.
func (c *Call) RunHandler(middleware []Middleware, s *effects.Step, do Func) error {
	// s.Attempt counts all attempts of the event, but those of OnFailure are numbered from 1 again. ExhaustedAfter is
	// the number of attempts before OnFailure, and 0 for any other handler.
	attempt := s.Attempt - c.Event.ExhaustedAfter
	c.code = Code{Context: c.Ctx, Call: c, key: s.Event.ID, attempt: attempt, step: s}
	return c.code.run(middleware, do)
}

// RunStep calls do, one attempt of a workflow's step, inside its middleware. Several steps may run at once, each with
// its own s from [effects.Step.Aside]. ctx must be derived from [Call.HandlerContext].
//
// If RunStep returns nil, s.Commit holds the effects that the attempt has requested. The caller adds them to the commit
// that stores the step's outcome.
func (c *Call) RunStep(ctx context.Context, middleware []Middleware, name string, attempt int, s *effects.Step, do Func) error {
	code := &Code{Context: ctx, Call: c, stepName: name, key: s.Event.ID, attempt: attempt, step: s}
	if err := code.run(middleware, do); err != nil {
		return err
	}
	return s.Err // A request for an effect that has failed also fails the step, even if the code has ignored it.
}

// run calls do inside its middleware. If do succeeds, run merges the effects that it has requested with those that
// checkpoints have restored from earlier attempts. It warns if both contain a similar effect, and if a field of a value
// could not be stored.
func (c *Code) run(middleware []Middleware, do Func) error {
	s := c.step // callAndDetach clears c.step.
	// The request log records each effect that the code requests, so that checkpoints can store it and CompleteCommit
	// can merge it.
	s.RequestLog = &c.requestLog
	if err := c.callAndDetach(middleware, do); err != nil {
		return err
	}
	merged := s.CompleteCommit()
	c.warnOfAmbiguousRepeats(merged)
	return nil
}

// callAndDetach calls do inside its middleware, and then detaches the step from c, even after a panic. A goroutine that
// outlives the code can then no longer change the commit.
func (c *Code) callAndDetach(middleware []Middleware, do Func) error {
	defer func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.step = nil
	}()
	if len(middleware) == 0 {
		return do(c, c.step)
	}
	return c.callMiddleware(c, middleware, do)
}

var errNoCode = &store.InvalidError{Field: "ctx", Reason: "does not belong to a handler, job or step that runs"}

// Ask calls add with the step of the running code that ctx belongs to, so that add can request effects. It fails if ctx
// belongs to no running code, or if a request is invalid. An invalid request also fails the attempt, even if the code
// ignores the error. An attempt is therefore never committed with some of its effects missing.
func Ask(ctx context.Context, add func(*effects.Step)) error {
	c := CodeOf(ctx)
	if c == nil {
		return fault.Permanent(errNoCode)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.step == nil { // the code has returned
		return fault.Permanent(errNoCode)
	}
	// Inside the function of a fleet.Memo, the effects belong to that Memo and are stored with its result.
	c.step.Within = c.memoOf(ctx)
	defer func() { c.step.Within = nil }()
	return c.step.Checked(add)
}

// Send adds the event e to the commit of the running code that ctx belongs to, as [Ask] does. p is the process that has
// built e, and err is the error from building it. Send fails the attempt instead if err is not nil, if the application
// has given a Once key, or if p uses another store than the running code.
func Send(ctx context.Context, p *process.Process, e store.Send, onceKey string, err error) error {
	return Ask(ctx, func(s *effects.Step) {
		switch {
		case err != nil: // e could not be built, and Check below records that error.
		case onceKey != "":
			err = &store.InvalidError{Field: "Once", Reason: "does not go with a commit, which sends its events once anyway; leave it out, use EnqueueTo with For, or use the method's own Enqueue or Send"}
		case p.Store != CodeOf(ctx).Call.task.Process.Store:
			err = &store.InvalidError{Field: "method", Reason: "is of another fleet, whose database may be another one"}
		default:
			s.Adopt(e)
		}
		s.Check(fault.Permanent(err))
	})
}
