package record

import (
	"errors"
	"strconv"
	"strings"

	"github.com/quorate/quorate/store"
)

// A parent may choose the id of a child. That id may be another execution's, or have been an earlier child's. So such a
// child has a mark: the id of the event that starts it. The parent keeps it as the child's Key, and it goes with the
// start, the end and the request to cancel.

// ParentMarkKey is in the child's History, and in the Meta of its end. It is exported for SQL.
const ParentMarkKey = "quorate_parent_mark"

// ChosenBy returns the parent of an execution if that has chosen its id, or else "".
func ChosenBy(x *store.Execution) string {
	if x.ParentID == "" || !x.History.Has(ParentMarkKey) {
		return ""
	}
	return x.ParentID
}

// Taken is the outcome of a child that has not started, since its id was in use.
const Taken = "taken"

// ErrTaken is flow.ErrTaken. Errors are stored by their texts, so this one must never change.
var ErrTaken = errors.New("the id is taken by another execution")

// ClaimsID reports whether an event starts a child at a chosen id, and x is not that child.
func ClaimsID(x *store.Execution, e *store.InboxEntry) bool {
	p, ok := ParentIn(&e.Event)
	return ok && p.Mark != "" && !HasMark(x, p.Mark)
}

// HasMark reports whether an execution is the child with that mark.
func HasMark(x *store.Execution, mark string) bool {
	return get[string](x.History, ParentMarkKey) == mark
}

// AddressEnd notes on the end of a child its mark, if it has one.
func AddressEnd(end *store.Event, p Parent) {
	if p.Mark != "" {
		_ = end.Meta.Set(ParentMarkKey, p.Mark)
	}
}

// IsEndOf reports false if an event is the end of an earlier child with the same id.
func IsEndOf(child *store.Child, end *store.Event) bool {
	mark := get[string](end.Meta, ParentMarkKey)
	return mark == "" || mark == child.Key
}

// SignCancel notes that a request to cancel is a parent's, if that has chosen the id.
func SignCancel(cancel *store.Event, p Parent) {
	if p.Mark != "" {
		_ = NameParent(cancel, p)
	}
}

// Cancels reports whether a request to cancel is meant for an execution that has this parent, or none.
func Cancels(cancel *store.Event, parent Parent) bool {
	return !IsSigned(cancel) || get[Parent](cancel.Meta, ParentMeta).Mark == parent.Mark
}

// IsSigned reports whether a request to cancel is that of a parent which has chosen the id.
func IsSigned(cancel *store.Event) bool { return cancel.Meta.Has(ParentMeta) }

// Overtakes reports whether an event starts another job than the child at a chosen id for which x was stored.
func Overtakes(x *store.Execution, e *store.InboxEntry) bool {
	runs := x.Status == store.StatusRunning || x.Status == store.StatusSuspended && e.Replayed // a suspension holds no replay
	if x.ParentID == "" || !runs {
		return false
	}
	if e.Event.Kind != StartKind || !x.History.Has(ParentMarkKey) {
		return false
	}
	p, _ := ParentIn(&e.Event)
	return !HasMark(x, p.Mark)
}

// WithoutParent returns a copy of an execution that is nobody's child.
func WithoutParent(x *store.Execution) *store.Execution {
	x = x.Clone()
	x.ParentID, x.ChildID = "", ""
	x.History.Delete(parentDefinition)
	x.History.Delete(ParentMarkKey)
	x.History.Delete(spawnValues)
	x.History.Delete(BehalfKey)
	x.History.Delete(prefixKey)
	x.History.Delete(parentTold)
	return x
}

// RequeuedChild is [Requeued] for a child that its parent is going to start again.
func RequeuedChild(x *store.Execution) *store.Execution {
	next := Requeued(x)
	parent, _ := ParentOf(x)
	SetParent(next, parent)
	KeepPrefix(next, PrefixOf(x))
	SetSpawnValues(next, SpawnValues(x))
	if behalf := get[string](x.History, BehalfKey); behalf != "" {
		_ = next.History.Set(BehalfKey, behalf)
	}
	return next
}

// PrepareUnrelatedCommit prepares an execution for a commit that stores other changes, and must leave the execution
// in its current phase.
func PrepareUnrelatedCommit(x *store.Execution) {
	if !x.Status.Finished() {
		KeepUnstarted(x)
	}
	if path, current := strings.CutSuffix(x.ActivePath, VersionMark+strconv.FormatInt(x.Version, 10)); current {
		x.ActivePath = path + VersionMark + strconv.FormatInt(x.Version+1, 10)
	}
}
