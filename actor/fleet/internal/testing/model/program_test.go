//go:build extra

package model

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Time passes in epochs. Steps and handlers act in the first seconds of one, and what they set for later
// falls due in the rest of it, each sort at a time of its own. So jitter changes no order.
const (
	window    = 5 * time.Second // for the steps
	keep      = window + time.Second
	lease     = 9 * time.Second
	firstWait = 2 * window // between two attempts, less a jitter of up to half
	timerWait = 11 * time.Second
	sendDue   = 17 * time.Second
	tickDue   = 19 * time.Second
	epoch     = 20 * time.Second
)

// payload is the data of each event.
type payload struct {
	ID           string
	N            int
	Do, Then     deed
	Slow, Common bool
	// Continued tells that it is the input of ContinueAsNew.
	Continued bool `json:",omitempty"`
}

func payloadOf(st step) payload {
	return payload{ID: st.id, N: st.n, Do: st.do, Then: st.then, Slow: st.slow, Common: st.common}
}

func (p payload) step() step {
	return step{id: p.ID, n: p.N, do: p.Do, then: p.Then, slow: p.Slow, common: p.Common}
}

// A stage is where the handlers of all processes report, and wait to be let go.
type stage struct {
	zero  time.Time // when epoch 0 began
	ticks map[int]step
	takes time.Duration // each handler at least
	// These are the script's.
	emits, writes bool

	mu      sync.Mutex
	frozen  bool
	visits  []*visit
	ran     map[string][]string
	mended  map[string]bool   // by the id of the execution and the name of the event
	realIDs map[string]string // of children
	dropped int
	// attempts counts those that have emitted. delivered has the ids of messages, and published their names by execution.
	attempts  int
	delivered map[string]bool
	published map[string]string
}

// A visit is a handler that runs.
type visit struct {
	process  *process
	id, name string
	slow     bool
	leave    chan struct{}
}

// letGo applies a change, and lets the handlers return that have no reason to wait any more.
func (s *stage) letGo(change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change()
	s.visits = slices.DeleteFunc(s.visits, func(v *visit) bool {
		free := !v.slow && !s.frozen && !v.process.link.cut.Load()
		if free {
			close(v.leave)
		}
		return free
	})
}

// A process has the script's definitions.
type process struct {
	fleet.NoObserver
	*fleet.Fleet
	stage *stage
	link  *link
	stop  func()                             // nil unless it runs
	runs  *fleet.Method[payload, string]     // if "main" is a workflow
	crowd *fleet.Method[time.Time, struct{}] // if the script is crowded
}

type handlingKey struct{}

func (*process) Begin(ctx context.Context, h fleet.Handling) context.Context {
	return context.WithValue(ctx, handlingKey{}, h)
}

func (*process) Status([]fleet.Status) {}

// visit is the beginning of each handler. It fails if the handler is interrupted.
func (p *process) visit(ctx context.Context, id, name string, slow bool) error {
	s, v := p.stage, &visit{p, id, name, slow, make(chan struct{})}
	s.letGo(func() {
		if s.visits = append(s.visits, v); !p.link.cut.Load() && !slices.Contains(s.ran[id], name) {
			s.ran[id] = append(s.ran[id], name)
		}
	})
	time.Sleep(s.takes)
	select {
	case <-v.leave:
	case <-ctx.Done():
		if p.link.cut.Load() { // a process that stalls notices nothing
			<-v.leave
			return nil
		}
		s.letGo(func() { s.visits = slices.DeleteFunc(s.visits, func(o *visit) bool { return o == v }) })
		return context.Cause(ctx)
	}
	return nil
}

var errBroken = errors.New("broken")

// work is a handler, with what it does through its context.
func (p *process) work(ctx context.Context, in payload, event, handler string, attempt int) error {
	emit := p.emitter(ctx, tried(handler, attempt-1))
	if err := emit(); err != nil && !errors.Is(err, store.ErrOutcomeUnknown) {
		return err
	}
	if err := errors.Join(p.visit(ctx, in.ID, handler, in.step().blocks()), p.ask(ctx, in)); err != nil {
		return err
	}
	_ = emit() // it is refused once the event is gone, or another's
	switch {
	case in.N > 0 && fleet.Carried(ctx, "event") != name(in.N%derived):
		return fleet.Permanent(errors.New("it has the values of another event")) // which the model does not expect
	case p.stage.isMended(in.ID, event):
	case in.Do == broken, in.Do == flaky && attempt == 1:
		return errBroken
	case in.Do == fatal:
		return fleet.Permanent(errBroken)
	case in.Do == reject:
		return fleet.Reject("no", "not this one")
	}
	return nil
}

const insert = "INSERT INTO written VALUES(?, ?)"

// ask is what code asks of its commit, before it knows whether it fails.
func (p *process) ask(ctx context.Context, in payload) (err error) {
	if n := name(in.N); p.stage.writes {
		err = errors.Join(fleet.Exec(ctx, insert, in.ID, n), fleet.Label(ctx, "last", n), fleet.Publish(ctx, "out", message{in.ID, n}))
	}
	if told := in.step().told(); in.Do == tell {
		err = errors.Join(err, fleet.SendTo(ctx, fleet.NewMethod[payload, any](p.Fleet, "main", fleet.Start), told.id, payloadOf(told)))
	}
	return err
}

type message struct{ ID, Name string }

func (s *stage) publish(_ context.Context, messages []fleet.Message) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, m := range messages {
		var data message
		if err := m.Data.Decode(&data); err != nil {
			return err
		} else if !s.delivered[m.ID] {
			s.delivered[m.ID], s.published[data.ID] = true, extend(s.published[data.ID], data.Name)
		}
	}
	return nil
}

func (s *stage) isMended(id, event string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mended[id+"/"+event]
}

// meet notes the real id of a child.
func (p *process) meet(id, real string) {
	p.stage.mu.Lock()
	defer p.stage.mu.Unlock()
	if isChild(id) && !p.link.cut.Load() {
		p.stage.realIDs[id] = real
	}
}

func handling(ctx context.Context) fleet.Handling { return ctx.Value(handlingKey{}).(fleet.Handling) }

// checkCurrent fails code whose context tells of other work than the observer has heard.
func checkCurrent(ctx context.Context, next func(context.Context) error) error {
	if w, h := fleet.Current(ctx), handling(ctx); w.Definition != h.Definition || w.ID != h.Execution || w.Step == "" && (w.Kind != h.Kind || w.Key != h.Key) {
		return fleet.Permanent(errors.New("the context is that of other work"))
	}
	return next(ctx)
}

func (p *process) fallBack(ctx context.Context, how fallback, in payload, failure fleet.Failure) error {
	switch err := p.visit(ctx, in.ID, "f"+name(in.N), in.step().blocks()); {
	case err != nil:
		return err
	case how == declines:
		return failure
	case how == fails && !p.stage.isMended(in.ID, name(in.N)):
		return errBroken
	}
	return nil
}

func (p *process) define(definition string, r rules) {
	var opts []fleet.Option
	add := func(wanted bool, o fleet.Option) {
		if wanted {
			opts = append(opts, o)
		}
	}
	add(r.reuse, fleet.WithReuse())
	add(r.halt, fleet.WithHalt())
	add(r.straysDropped, fleet.WithStraysDropped())
	add(r.limit, fleet.WithLimit(fleet.Limit{Running: 1}))
	add(r.unrecorded, fleet.WithoutRecord())
	add(r.history, fleet.WithHistory(roomyHistory))
	add(r.unparked, fleet.WithoutParking())
	add(r.ownBackoff, fleet.WithBackoff(longBackoff))
	add(r.retention, fleet.WithRetention(keep, keep))
	switch r.shape {
	case handlers:
		p.defineHandlers(fleet.Define[journal](p.Fleet, definition, append(opts, fleet.WithCreatedBy(fleet.Start))...), r)
	case job:
		m := fleet.Job(p.Fleet, definition, func(ctx context.Context, in payload) (string, error) {
			p.meet(in.ID, handling(ctx).Execution)
			return name(in.N), p.work(ctx, in, name(in.N), name(in.N), handling(ctx).Attempt)
		}, opts...)
		if r.onFailure != "" {
			fleet.OnJobFailure(m, func(ctx context.Context, in payload, failure fleet.Failure) error {
				return p.fallBack(ctx, r.onFailure, in, failure)
			})
		}
	case debounce:
		fleet.Debounce(p.Fleet, definition, timerWait, func(ctx context.Context, in payload) error {
			return p.work(ctx, in, "timer"+name(in.N), name(in.N), handling(ctx).Attempt)
		}, opts...)
	case periodic:
		fleet.Periodic(p.Fleet, definition, "@every "+epoch.String(), func(ctx context.Context, at time.Time) error {
			n := p.stage.tickOf(at)
			in := payload{ID: "a", Do: p.stage.ticks[n].do, Slow: p.stage.ticks[n].slow}
			return p.work(ctx, in, "tick"+name(n), "tick"+name(n), handling(ctx).Attempt)
		}, opts...)
	case workflow:
		p.defineWorkflow(r, opts)
	}
}

func (s *stage) tickOf(at time.Time) int { return int(at.Sub(s.zero)/epoch) + 1 }

// journal is the state of an execution with handlers.
type journal struct{ Log string }

func (j *journal) note(text string) { j.Log = extend(j.Log, text) }

func (p *process) defineHandlers(d *fleet.Definition[journal], r rules) {
	handle := func(ctx context.Context, s *fleet.Step[journal], in payload) (string, error) {
		p.meet(in.ID, s.ID)
		if err := p.work(ctx, in, name(in.N), name(in.N), s.Attempt); err != nil {
			return "", err
		}
		s.State.note(name(in.N))
		switch in.Do {
		case finish:
			s.Finish("deleted")
		case giveUp:
			s.Fail(errBroken)
		case abandon:
			s.Cancel("out of stock")
		case sleep:
			s.After("timer", timerWait)
		case spawn:
			start := in.step().start()
			if r.chosen {
				fleet.SpawnAs(s, p.child(), "chosen/"+start.id, payloadOf(start))
			} else {
				p.meet(start.id, s.Spawn("child", payloadOf(start)))
			}
		}
		return name(in.N), nil
	}
	var direct fleet.Option
	if r.direct {
		direct = fleet.WithDirectCalls()
	}
	fleet.OnCall(d, fleet.Start, handle, direct)
	fleet.OnCall(d, "note", handle, direct)
	fleet.OnTimer(d, "timer", func(ctx context.Context, s *fleet.Step[journal]) error {
		s.State.note("timer")
		return p.visit(ctx, p.stage.idOf(s.ID), "timer", false)
	})
	fleet.OnChild(d, "child", func(ctx context.Context, s *fleet.Step[journal], c fleet.Child) error {
		s.State.note(c.Outcome)
		return p.visit(ctx, s.ID, "end", false)
	})
	if r.onCancel {
		fleet.OnCancel(d, func(ctx context.Context, s *fleet.Step[journal]) error {
			s.State.note("cancel")
			s.Cancel("undone")
			return p.visit(ctx, s.ID, "cancel", false)
		})
	}
	if r.onFailure != "" {
		fleet.OnFailure(d, func(ctx context.Context, s *fleet.Step[journal], failure fleet.Failure) error {
			var in payload
			if err := failure.Data.Decode(&in); err != nil {
				return err
			}
			s.State.note("f" + name(in.N))
			return p.fallBack(ctx, r.onFailure, in, failure)
		})
	}
}

// idOf returns what scripts call an execution.
func (s *stage) idOf(real string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, known := range s.realIDs {
		if known == real {
			return id
		}
	}
	return real
}

func (p *process) child() *fleet.Method[payload, any] {
	return fleet.NewMethod[payload, any](p.Fleet, "child", fleet.Start)
}

// The stage is the log too, and counts the events that are reported as dropped.

func (*stage) Enabled(_ context.Context, l slog.Level) bool { return l >= slog.LevelWarn }
func (s *stage) WithAttrs([]slog.Attr) slog.Handler         { return s }
func (s *stage) WithGroup(string) slog.Handler              { return s }

func (s *stage) Handle(_ context.Context, r slog.Record) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for a := range r.Attrs {
		if a.Key == "count" && strings.Contains(r.Message, "dropped") {
			s.dropped += int(a.Value.Int64())
		}
	}
	return nil
}

// A link is one process's way to the database.
type link struct {
	engine.Notifier
	cut atomic.Bool
}

func (l *link) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if l.cut.Load() {
		return nil, &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable}
	}
	if slices.ContainsFunc(stmts, func(st engine.Statement) bool { return st.Name == "ahead" }) {
		directCommits.Add(1)
	}
	return l.Notifier.Exec(ctx, stmts)
}

func (l *link) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if l.cut.Load() {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable}
	}
	return l.Notifier.Query(ctx, level, stmts)
}

func (*link) Close() error { return nil }
