package flow

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"reflect"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/store"
)

const (
	maxName     = 200     // bytes in the name of a step or message
	maxValue    = 1 << 20 // bytes of JSON
	maxParallel = 100     // steps of a run that execute at once
)

// workflow is a workflow's definition, without its type parameters.
type workflow struct {
	turn.Settings
	name    string
	fleet   *fleet.Fleet
	process *process.Process
	build   string                                       // identifies this program: see build.go
	policy  func([]fleet.Option) (attempt.Policy, error) // resolves a step's options
	accepts func(input turn.Input) error                 // returns why a text cannot be the input, or nil
	run     func(r *Run, input *runlog.Entry) (json.RawMessage, error)

	inputType   reflect.Type
	resultShape statejson.Shape
	sameResult  func(a, b json.RawMessage) bool // whether two results decode to the same value
	seenMarkers markerSet
}

// Define adds a workflow to a fleet. Start a run with [fleet.Method.Enqueue] on the returned method, and pass
// [fleet.For] to allow only one run per order, account or other subject. If a process only needs to start runs, it
// can get the method by passing [fleet.Start] to [fleet.NewMethod].
//
// If the workflow function returns an error, the run executes its compensations and fails. That holds for any
// error, even [fleet.Again].
//
// To choose a run's id yourself, start the run with Send or Call on the method that Define returns. Call also waits
// for the result. Each id has only one run. A second Send or Call to that id refers to the existing run, and the new
// input is ignored. A warning is logged if the two inputs differ. If the run has already ended, nothing starts, and
// Call returns the stored result.
//
// With [fleet.WithReuse], you can use an id again after its run has ended. The new run has an empty journal and new
// idempotency keys. You can also start a new run right after [fleet.Fleet.Cancel]. The new run and its messages then
// wait until the cancelled run has ended.
//
// To change the code while runs are in flight, pass [WithVersion]. Define also takes the options of
// [fleet.Define], and panics in the same cases. If you pass Define an option of [Do], that option becomes the default
// for all steps.
func Define[In, Out any](f *fleet.Fleet, name string, run func(r *Run, in In) (Out, error), opts ...fleet.Option) *fleet.Method[In, Out] {
	if run == nil {
		panic(fmt.Sprintf("flow: the workflow %q has no function", name))
	}
	w := &workflow{name: name, fleet: f, process: hidden.Of(f).Process(), build: newBuild(name), accepts: checkStartInput[In], run: func(r *Run, input *runlog.Entry) (json.RawMessage, error) {
		in, err := read[In](r, input)
		r.require("the input of", name, err)
		out, err := run(r, in)
		if err != nil {
			return nil, err
		}
		r.returned = &out
		result, err := encode(out)
		// A result that cannot be encoded parks the run, but a cancelled run has to end.
		if err != nil && r.m.header.Cancelled {
			return nil, ErrCancelled
		}
		r.require("the result of", name, err)
		return result, nil
	}}
	w.inputType, w.sameResult = reflect.TypeFor[In](), decodeAlike[Out]
	w.resultShape = statejson.ShapeOf(reflect.TypeFor[Out]())
	w.Settings, w.policy = hidden.Of(f).DefineWorkflow(name, opts, w.takeTurn)
	w.MaxSteps, w.MaxBytes = cmp.Or(w.MaxSteps, 10_000), cmp.Or(w.MaxBytes, 16<<20)
	if w.Versions == nil {
		w.Versions = []int{0}
	}
	start := fleet.NewMethod[In, Out](f, name, fleet.Start)
	hidden.Of(start).Workflow = w
	return start
}

// WithJournalLimit limits the size of a run's journal. steps is the number of steps, waits and children, 10,000 by
// default. bytes is the total size of their values and errors, 16 MiB by default. 0 means the default. A run that
// reaches either limit is parked before its next step. Pass the option to [Define] or [fleet.Open].
//
// A run accepts 1,000 more messages than its limit on steps, and they count towards its bytes too. Further messages are
// parked, unless the run is waiting for them.
func WithJournalLimit(steps, bytes int) fleet.Option {
	return turn.Option[fleet.Option](func(s *turn.Settings) { s.MaxSteps, s.MaxBytes, s.Unchecked = steps, bytes, true })
}

// Result waits until the run with this id has finished, and returns its result. It works in any process, for as long
// as the run is retained. It polls at least twice per second until ctx ends. In package fleettest it gives up after a
// minute, unless ctx has a deadline.
//
// If the run failed or was cancelled, the error matches [fleet.ErrFailed]. It also matches the error that the
// workflow function returned (see [StepError]) or, for a cancelled run, [ErrCancelled]. If the run is parked, or
// waits only for a parked child, the error matches [fleet.ErrParked] and names any such child. An unknown id gives
// [store.ErrNotFound].
//
// Test for ErrFailed and ErrParked before you test for context errors, because a [context.DeadlineExceeded] may come
// from one of the run's steps instead of ctx.
//
// Result returns an error if ctx belongs to a handler or a step. To wait for a run from another run, use [Spawn].
func Result[In, Out any](ctx context.Context, workflow *fleet.Method[In, Out], id string) (Out, error) {
	var out, zero Out
	if workflow == nil {
		return zero, errNoWorkflow
	}
	to := hidden.Of(workflow)
	if err := hidden.Of(to.Fleet).AwaitRun(ctx, to.Definition, id, &out); err != nil {
		return zero, fmt.Errorf("result of %q: %w", id, err)
	}
	return out, nil
}

var errNoWorkflow = &store.InvalidError{Field: "workflow", Reason: "is nil"}

func encode[T any](value T) (json.RawMessage, error) {
	text, err := statejson.New(reflect.TypeFor[T]()).Encode("{}", new(string), &value)
	return json.RawMessage(text), cmp.Or(err, checkSize(len(text)))
}

// encodeAny is encode for the dynamic type of value.
func encodeAny(value any) (json.RawMessage, error) {
	if value == nil {
		return json.RawMessage("null"), nil
	}
	typed := reflect.New(reflect.TypeOf(value))
	typed.Elem().Set(reflect.ValueOf(value))
	text, err := statejson.New(typed.Type().Elem()).Encode("{}", new(string), typed.Interface())
	return json.RawMessage(text), cmp.Or(err, checkSize(len(text)))
}

func checkSize(bytes int) error {
	if bytes > maxValue {
		return fmt.Errorf("the value has %d bytes, above the limit of %d", bytes, maxValue)
	}
	return nil
}

func decode[T any](text string) (value T, err error) {
	if err := strictjson.Unmarshal(cmp.Or(text, "null"), &value); err != nil {
		return value, fmt.Errorf("the value does not fit %s: %w", reflect.TypeFor[T](), err)
	}
	return value, nil
}

func checkDecodes[T any](text json.RawMessage) error {
	_, err := decode[T](string(text))
	return err
}

// checkStartInput returns why a value cannot be the input of a run, or nil. It refuses a text that does not decode, and
// also JSON of an unknown writer that would leave the input empty.
func checkStartInput[T any](input turn.Input) error {
	if err := checkDecodes[T](input.JSON); err != nil || input.Shape != "" {
		return err
	}
	return statejson.CheckKnown(string(input.JSON), reflect.TypeFor[T]())
}

// read decodes an entry's value, and returns an error if a field may have been renamed since the value was stored.
//
// A step's result was written by the workflow's own type, and a typed value has a [runlog.Entry.Shape] from the
// beginning. Any other value from outside the run may never have had the type's fields. So the first read of such a
// value records the type's fields in the entry, for later reads to compare, and only warns of a mismatch. The exception
// is the result of a child or call, which is an error if [statejson.CheckKnown] refuses it.
func read[T any](r *Run, e *runlog.Entry) (value T, err error) {
	if value, err = decode[T](string(e.Value)); err != nil {
		return value, err
	}
	return value, r.checkFields(e, reflect.TypeFor[T]())
}

func (r *Run) checkFields(e *runlog.Entry, t reflect.Type) (err error) {
	if !statejson.HasFields(t) {
		return nil
	}
	text := string(e.Value)
	isForeign := e.MatchedType && (e.Kind == runlog.Input || e.Kind == runlog.Receive)
	renamed := statejson.CheckRenamed(text, t, statejson.Origin{Shape: e.Shape, Declared: e.Declared, IsForeign: isForeign})
	if r.m.accepted.Covers(renamed) {
		if !r.dry { // Later replays compare their type with this one.
			e.Declared = statejson.Declared(text, t, e.Shape)
			r.m.log.touch(e)
		}
		return nil
	}
	fieldsAreKnown := e.Kind == runlog.Step || e.Declared != nil
	if fieldsAreKnown || showsFields(e) && renamed != nil {
		return renamed
	}
	if renamed != nil && isRequest(e) {
		err = statejson.CheckKnown(text, t)
	}
	if err != nil || r.dry {
		return err
	}
	if renamed != nil {
		r.m.turn.Worker.Warn("a run takes a value whose sender may have other names for its fields", fmt.Errorf("%s %q: %w", e.Kind, e.Name, renamed))
	}
	r.m.log.noteFields(e, statejson.Declared(text, t, e.Shape), t)
	return nil
}

// showsFields reports whether an entry's value has the fields of the type that has written it or first read it.
func showsFields(e *runlog.Entry) bool { return e.MatchedType || e.Shape != "" }

// maxDeclared is how many fields of a type an entry may record. If a type has more, a renamed field is only logged.
const maxDeclared = 200

// noteFields records in an entry the fields of the type t, which has read its value. declared comes from
// [statejson.Declared], and is nil if the value shows those fields by itself.
func (l *journal) noteFields(e *runlog.Entry, declared []string, t reflect.Type) {
	if len(declared) > maxDeclared || declared == nil && showsFields(e) {
		return
	}
	e.MatchedType = e.MatchedType || e.Shape == ""
	e.Declared = declared
	e.Shape = cmp.Or(e.Shape, statejson.ShapeOf(t))
	l.touch(e)
}

// decodeAlike reports whether two texts decode to equal values of type T.
func decodeAlike[T any](a, b json.RawMessage) bool {
	x, errX := decode[T](string(a))
	y, errY := decode[T](string(b))
	return errX == nil && errY == nil && reflect.DeepEqual(x, y)
}
