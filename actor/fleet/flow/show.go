package flow

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/store"
)

// Show sets the run's status, which [Load] returns. The status may be any value of up to 1 MiB of JSON. It is encoded
// whenever the function waits or returns, and stored with the run's next commit. So after r.Show(&status), later
// changes to the variable are stored automatically.
//
// Show needs no journal entry, so you can add or remove it without a new version. If a deployment adds a step
// earlier in the function, the status does not revert to an earlier value while that step executes.
//
// The value passed to Show appears as the execution's state in SQL queries, the CLI and the web UI. Once the run has
// a result, they show the result instead.
func (r *Run) Show(value any) {
	if r.enter() {
		r.shown = &value
	}
}

// Label sets a label on the run, with the run's next commit. [store.ListQuery] finds runs by their labels. A new
// value replaces the previous one, and an empty value removes the label. A run may use 100 label names. Like
// [Run.Show], Label needs no journal entry.
func (r *Run) Label(name, value string) {
	if !r.enter() {
		return
	}
	if r.labels == nil {
		r.labels = make(map[string]label)
	}
	r.labels[name] = label{value, r.labels[name].uses + 1}
	if len(r.labels) > maxLabels && !r.m.header.Cancelled {
		r.require("label", name, fmt.Errorf("the run has used %d other names", maxLabels))
	}
}

const maxLabels = 100

// label is the latest value of a label, and how often the function has set it. Each use is written even if the value is
// the same, because a step may have set another value meanwhile.
type label struct {
	value string
	uses  int
}

// display is what a call of the function has given to Show and Label so far.
type display struct {
	shown           *any
	labels          map[string]label
	isDisplayStaged bool // stageDisplay has run since the function last paused
}

// stageDisplay adds the function's display to the next commit. A display that cannot be stored does not prevent a
// cancelled run from compensating.
func (m *machine) stageDisplay() error {
	// The last display was stored with the failure. A replay for the compensations may end earlier, if the code has changed.
	if m.header.Failure != nil {
		return nil
	}
	if m.isLenient() && m.run.isCatchingUp() {
		return nil
	}
	err := m.stageStatusAndLabels()
	if err != nil && m.header.Cancelled {
		m.turn.Worker.Warn("a cancelled run goes on without its status or labels", err)
		return nil
	}
	return err
}

// stageStatusAndLabels adds the status and the changed labels to the next commit. The header holds a digest of each
// label, so that a replay does not write it again.
func (m *machine) stageStatusAndLabels() error {
	r := m.run
	if r.shown != nil {
		err := fault.Safely(func() error {
			value, err := encodeAny(*r.shown)
			if err != nil {
				return err
			}
			return m.turn.Journal.Show(turn.Input{JSON: value, Shape: record.ShapeOf(*r.shown)})
		})
		if err != nil {
			return fleet.Permanent(fmt.Errorf("what the run shows: %w", err))
		}
	}
	if len(r.labels) == 0 {
		return nil
	}
	stored := make(map[string]string, len(r.labels))
	for _, name := range slices.Sorted(maps.Keys(r.labels)) {
		l := r.labels[name]
		stored[name] = strconv.FormatUint(digest(strconv.Itoa(l.uses), string(jsontext.AppendQuoted(nil, l.value)), 0), 36)
		if stored[name] != m.header.Labels[name] {
			if err := m.turn.Steps.Ask("", func(s *effects.Step) { s.Label(name, l.value) }); err != nil {
				return err
			}
		}
	}
	m.header.Labels = stored
	return nil
}

// revertDisplay is called after a retry. It removes the labels and the status that the function set only after the
// failure.
func (m *machine) revertDisplay() error {
	dry := m.dryRun(nil, nil)
	for _, name := range slices.Sorted(maps.Keys(m.header.Labels)) {
		if _, kept := dry.labels[name]; kept {
			continue
		}
		delete(m.header.Labels, name)
		if err := m.turn.Steps.Ask("", func(s *effects.Step) { s.Label(name, "") }); err != nil {
			return err
		}
	}
	if dry.shown != nil {
		return nil
	}
	return m.turn.Journal.Show(turn.Input{JSON: []byte("{}")})
}

// Load returns the latest status that a run has set with [Run.Show], or the zero value if there is none. It needs no
// worker, and also works after the run has ended. x and the errors are as for [fleet.Method.Load]: a run that has not
// started has [fleet.StatusQueued], and an unknown id gives [store.ErrNotFound].
func Load[T, In, Out any](ctx context.Context, workflow *fleet.Method[In, Out], id string) (shown T, x *store.Execution, err error) {
	if workflow == nil {
		return shown, nil, errNoWorkflow
	}
	to := hidden.Of(workflow)
	if _, x, err = fleet.NewMethod[In, struct{}](to.Fleet, to.Definition, to.Kind).Load(ctx, id); err != nil {
		return shown, nil, err
	}
	value, err := record.ShownBy(x)
	if err == nil && value.Len() > 0 {
		shown, err = decode[T](record.Unpack(value))
		err = cmp.Or(err, record.ShownMark.Of(x).CheckForReader(record.Unpack(value), reflect.TypeFor[T]()))
	}
	if err != nil {
		return *new(T), x, fmt.Errorf("what %q shows: %w", id, err)
	}
	return shown, x, nil
}
