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
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/ops/words"
	"github.com/quorate/quorate/store"
)

// StateNames are the states of steps as operators write them.
func StateNames() (names []string) {
	for _, s := range record.StepStates {
		names = append(names, string(s))
	}
	return names
}

// ParseState reads the state of a step.
func ParseState(text string) (record.StepState, error) {
	if state := record.StepState(strings.ToLower(text)); slices.Contains(record.StepStates, state) {
		return state, nil
	}
	return "", fmt.Errorf("there is no state %q%s: use one of %s", text, words.DidYouMean(text, StateNames()), strings.Join(StateNames(), ", "))
}

// At narrows q to the runs of workflows that stand at a step, in a state, or both; "" keeps all. An index finds
// those that retry or hang. For the others it goes through the executions in their status.
func (q Executions) At(step string, state record.StepState) Executions {
	q.step, q.state = step, state
	if step == "" && state == "" {
		return q
	}
	statuses := []store.Status{store.StatusRunning}
	switch state {
	case "":
		statuses = append(statuses, store.StatusSuspended, store.StatusFailed)
	case record.StepParked, record.StepSuspended:
		statuses[0] = store.StatusSuspended
	case record.StepFailed:
		statuses[0] = store.StatusFailed
	}
	statuses = slices.DeleteFunc(statuses, func(s store.Status) bool { return !q.allows(s) })
	q.Status, q.onlyHeldUp = statuses, state.HoldsUp()
	return q
}

func (q Executions) hasPosition() bool { return q.step != "" || q.state != "" }

func (q Executions) selectsPosition(p record.Position) bool {
	atStep := q.step == "" || p.IsAt(q.step)
	inState := q.state == "" || q.state == p.State
	return atStep && inState
}

// ArrivedAfter reports whether q selects by position, and a run has come to its own after a time.
func (q Executions) ArrivedAfter(t time.Time, it *store.Summary) bool {
	return q.hasPosition() && record.PositionOf(it).Since.After(t)
}

// SelectsStepError reports whether q's filters by error match that of a run's step. listed is the error as an index
// has it, which may be only its beginning.
func (q Executions) SelectsStepError(ctx context.Context, f *fleet.Fleet, definition, id string, listed record.Position) (bool, error) {
	matches := func(text string) bool {
		if !errortext.Contains(text, q.contains) {
			return false
		}
		if q.Error == "" || errortext.Equal(q.Error, text) {
			return true
		}
		return !q.Exact && errortext.Kind(q.Error) == errortext.Kind(text)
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
	if q.Error != "" && q.hasQueued() {
		return page, errQueuedByError
	}
	seeksHeldUp := q.onlyHeldUp && q.Error == "" && slices.Contains(q.Status, store.StatusRunning)
	if !q.seeksCauses() && !seeksHeldUp {
		return f.List(ctx, q.ListQuery)
	}
	encoded, cursor, continues := strings.Cut(q.Cursor, ".")
	decoded, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil || !continues && q.Cursor != "" {
		return page, &store.InvalidError{Field: "Cursor", Reason: "is not one that a list with these filters returned"}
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
