package selection

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// StateNames are the states of jobs, and then the other states of steps, as operators write them.
func StateNames() (names []string) {
	for _, s := range jobrows.States {
		names = append(names, string(s))
	}
	for _, s := range record.StepStates {
		if !slices.Contains(names, string(s)) {
			names = append(names, string(s))
		}
	}
	return names
}

// State is one of [StateNames]. A job and a run that have the same state are in the same trouble, so one word finds both.
type State string

// ParseState reads the state of a job or a step.
func ParseState(text string) (State, error) {
	name := britishSpelling.Replace(strings.ToLower(text))
	if slices.Contains(StateNames(), name) {
		return State(name), nil
	}
	return "", fmt.Errorf("there is no state %q%s: use one of %s", text, words.DidYouMean(text, StateNames()), strings.Join(StateNames(), ", "))
}

// statuses returns those that an execution in the state can have. The empty state stands for any of a step.
func (s State) statuses() []store.Status {
	switch s {
	case "":
		return []store.Status{store.StatusRunning, store.StatusSuspended, store.StatusFailed}
	case State(jobrows.Scheduled), State(jobrows.Queued):
		return []store.Status{}
	case State(jobrows.Parked):
		return []store.Status{store.StatusSuspended}
	case State(jobrows.Done):
		return []store.Status{store.StatusDone}
	case State(jobrows.Failed):
		return []store.Status{store.StatusFailed}
	case State(jobrows.Cancelled):
		return []store.Status{store.StatusCancelled}
	case State(record.StepSuspended):
		return []store.Status{store.StatusSuspended}
	}
	return []store.Status{store.StatusRunning}
}

// At narrows q to the runs of workflows that stand at a step, to the executions in a state, or both; "" keeps all. An
// index finds the runs that retry or hang. For the other runs it goes through the executions in their status.
func (q Executions) At(step string, state State) Executions {
	q.step, q.state = step, state
	if step == "" && state == "" {
		return q
	}
	q.Status = slices.DeleteFunc(state.statuses(), func(s store.Status) bool { return !q.allows(s) })
	q.onlyHeldUp = record.StepState(state).HoldsUp()
	return q
}

func (q Executions) hasPosition() bool { return q.step != "" || q.state != "" }

// selectsPosition is about a stored execution whose status q allows.
func (q Executions) selectsPosition(it *store.Summary) bool {
	p := record.PositionOf(it)
	if q.step != "" {
		return p.IsAt(q.step) && (q.state == "" || q.state == State(p.State))
	}
	if q.withOthers != nil {
		return q.state == State(p.State)
	}
	isHalted := q.state == State(jobrows.Parked) && record.IsHalted(it)
	return q.state == "" || q.state == State(p.State) || it.Status.Finished() || isHalted
}

// ArrivedAfter reports whether q selects by position, and a run has come to its own after a time.
func (q Executions) ArrivedAfter(t time.Time, it *store.Summary) bool {
	return q.hasPosition() && record.PositionOf(it).Since.After(t)
}

// SelectsStepError reports whether q's filters by error match that of a run's step. listed is the error as an index
// has it, which may be only its beginning.
func (q Executions) SelectsStepError(ctx context.Context, f *fleet.Fleet, definition, id string, listed record.Position) (bool, error) {
	matches := func(text string) bool {
		return errortext.Contains(text, q.contains) && (q.Error == "" || q.matchesError(text))
	}
	if is := matches(listed.Error); is || len(record.HeldUpAt(definition, listed.Step))+len(listed.Error) <= summaryError-utf8.UTFMax {
		return is, nil
	}
	x, err := f.Store().Load(ctx, id).Await(ctx)
	if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrInvalidData) {
		return false, nil
	}
	return err == nil && matches(record.PositionIn(x).Error), err
}

// stored returns a page of what the store's indexes find for q. If only running executions that are held up can
// match, those come first, one error after the other, so that the others are not read. So do those whose error quotes q's.
// The cursor then is that error, or nothing after the last, a dot, and the store's cursor.
func (q Executions) stored(ctx context.Context, f *fleet.Fleet) (page store.Page, err error) {
	if q.Error != "" && q.HasQueued() {
		return page, errQueuedByError
	}
	seeksHeldUp := q.onlyHeldUp && q.Error == "" && slices.Contains(q.Status, store.StatusRunning)
	if !q.seeksCauses() && !seeksHeldUp {
		return q.list(ctx, f)
	}
	encoded, cursor, continues := strings.Cut(q.Cursor, ".")
	decoded, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil || !continues && q.Cursor != "" {
		return page, &store.InvalidError{Field: "Cursor", Reason: "was not returned by a list with these filters; use the same filters, or start again without a cursor"}
	}
	group := string(decoded)
	if !continues {
		if group, err = q.nextError(ctx, f, ""); err != nil {
			return page, err
		}
	}
	list := q.ListQuery
	if q.Error == "" {
		list.Status = slices.DeleteFunc(slices.Clone(q.Status), func(s store.Status) bool { return s == store.StatusRunning })
	}
	isAll := list.Status != nil && len(list.Status) == 0
	list.Cursor = cursor
	if group == "" {
		if page, err = f.List(ctx, list); page.Next != "" {
			page.Next = "." + page.Next
		}
		return page, err
	}
	list.Error, list.Status, list.DefinitionID = group, nil, "" // with those, PostgreSQL may go through all that run
	if page, err = f.List(ctx, list); err != nil {
		return page, err
	}
	page.Items = slices.DeleteFunc(page.Items, func(it store.Summary) bool {
		standsStill := record.PositionOf(&it).State.HoldsUp() || record.IsHalted(&it)
		ofOtherDefinition := q.DefinitionID != "" && it.DefinitionID != q.DefinitionID
		return !standsStill || !q.allows(it.Status) || ofOtherDefinition
	})
	if page.Next == "" {
		if group, err = q.nextError(ctx, f, group); group == "" && isAll {
			return page, err
		}
	}
	page.Next = base64.RawURLEncoding.EncodeToString([]byte(group)) + "." + page.Next
	return page, err
}
