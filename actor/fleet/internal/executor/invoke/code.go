package invoke

import (
	"context"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/asked"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/store"
)

// Work converts to fleet.Work.
type Work struct {
	Definition, ID, Kind, Step, Key string
	Attempt                         int
}

// Code is one attempt of a handler, a job or a workflow's step. It is also the context that the attempt gets.
type Code struct {
	context.Context
	// Call is that of the handler, or of the step's turn.
	Call *Call

	stepName, key string // the name is a step's
	attempt       int
	streamToken   attemptToken // of what it emits
	ledger        asked.Ledger
	sentTo        atomic.Pointer[string] // see NoteSend

	// A step's cursors are made when it first uses one.
	cursorsOnce sync.Once
	cursors     *stepCursors
	cursorsErr  error

	mu   sync.Mutex
	step *effects.Step // takes what it asks for; nil once it has returned
}

type codeKey struct{}

func (c *Code) Value(key any) any {
	switch key {
	case codeKey{}:
		return c
	case callKey{}:
		return c.Call
	}
	return c.Context.Value(key)
}

// CodeOf returns the attempt that ctx is derived from, or nil. It may have returned.
func CodeOf(ctx context.Context) *Code {
	c, _ := ctx.Value(codeKey{}).(*Code)
	return c
}

// Work describes the attempt. It is zero for nil.
func (c *Code) Work() Work {
	if c == nil {
		return Work{}
	}
	t, kind := c.Call.task, c.Call.Event.Event.Kind
	if c.Call.InRun { // not whatever has woken it
		kind = record.StartKind
	}
	return Work{Definition: t.Scheduled.Definition, ID: t.ID, Kind: kind, Step: c.stepName, Key: c.key, Attempt: c.attempt}
}

// OwnStarts returns the numbers of the starts that end with the job that ctx belongs to: the job's own, and that of a
// unique send which it has merged. Both are 0 unless that job is running at the given id.
func OwnStarts(ctx context.Context, id string) (own, merged int64) {
	c := CodeOf(ctx)
	if c == nil {
		return 0, 0
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.step == nil || c.step.ID != id || c.Call.InRun {
		return 0, 0
	}
	if taken := c.step.Commit.Takes; len(taken) > 0 {
		merged = taken[0]
	}
	return c.Call.Event.Seq, merged
}

// Func is the application's code. What it asks for goes into the step.
type Func func(ctx context.Context, s *effects.Step) error

// RunHandler calls the handler of the call's event within its middleware.
func (c *Call) RunHandler(middleware []Middleware, s *effects.Step, do Func) error {
	c.code = Code{Context: c.Ctx, Call: c, key: s.Event.ID, attempt: s.Attempt - c.Event.ExhaustedAfter, step: s}
	return c.code.run(middleware, do)
}

// RunStep calls one attempt of a workflow's step within its middleware. Several may run at once, each with a step
// of its own from [effects.Step.Aside]. ctx is derived from [Call.Scope]. If the result is nil, s.Commit holds what the
// attempt has asked for, to be joined to the commit that stores its outcome.
func (c *Call) RunStep(ctx context.Context, middleware []Middleware, name string, attempt int, s *effects.Step, do Func) error {
	code := &Code{Context: ctx, Call: c, stepName: name, key: s.Event.ID, attempt: attempt, step: s}
	if err := code.run(middleware, do); err != nil {
		return err
	}
	return s.Err
}

func (c *Code) run(middleware []Middleware, do Func) error {
	s := c.step
	s.Ledger = &c.ledger
	if err := c.callAndDetach(middleware, do); err != nil {
		return err
	}
	c.warnOfGuesses(s.Settle())
	t := c.Call.task
	t.Process.WarnOfSkippedField(t.Scheduled.Definition, t.ID, s.SkippedField)
	return nil
}

func (c *Code) callAndDetach(middleware []Middleware, do Func) error {
	defer func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.step = nil
	}()
	if len(middleware) == 0 {
		return c.callAndWarnOfSends(c, do)
	}
	return c.callMiddleware(c, middleware, do)
}

var errNoCode = &store.InvalidError{Field: "ctx", Reason: "does not belong to a handler, job or step that runs"}

// Ask adds to the commit of the code that ctx belongs to. An error also fails that attempt, so that it is
// not stored without a part.
func Ask(ctx context.Context, add func(*effects.Step)) error {
	c := CodeOf(ctx)
	if c == nil {
		return fault.Permanent(errNoCode)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.step == nil {
		return fault.Permanent(errNoCode)
	}
	c.step.Within = c.memoOf(ctx)
	defer func() { c.step.Within = nil }()
	return c.step.Checked(add)
}

// Send is Ask for an event that p has made, or has failed to make. once is its key.
func Send(ctx context.Context, p *process.Process, e store.Send, once string, err error) error {
	return Ask(ctx, func(s *effects.Step) {
		switch {
		case err != nil:
		case once != "":
			err = &store.InvalidError{Field: "Once", Reason: "does not go with a commit, which sends its events once anyway; leave it out, use EnqueueTo with For, or use the method's own Enqueue or Send"}
		case p.Store != CodeOf(ctx).Call.task.Process.Store:
			err = &store.InvalidError{Field: "method", Reason: "is of another fleet, whose database may be another one"}
		default:
			s.Adopt(e)
		}
		s.Check(fault.Permanent(err))
	})
}
