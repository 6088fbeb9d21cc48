package record

import (
	"errors"
	"strconv"
	"strings"

	"github.com/quorate/quorate/store"
)

// A parent may choose the id of a child. That id may belong to another execution, or have belonged to an earlier child.
// Such a child is therefore identified by a token, which is the id of its start event. The parent stores the token as
// the child's Key. The start, the end and a request to cancel all carry it.

// ChildTokenKey holds the child's token, in the child's History and in the Meta of its end. It is exported for SQL.
const ChildTokenKey = "quorate_parent_mark"

// ChosenBy returns the id of x's parent if the parent has chosen x's id, and "" otherwise.
func ChosenBy(x *store.Execution) string {
	if x.ParentID == "" || !x.History.Has(ChildTokenKey) {
		return ""
	}
	return x.ParentID
}

// Taken is the outcome of a child that could not start, because its id was in use.
const Taken = "taken"

// ErrTaken is flow.ErrTaken. Errors are stored by their texts, so this one must never change.
var ErrTaken = errors.New("the id is taken by another execution")

// ClaimsID reports whether e starts a child at a chosen id, and x is not that child.
func ClaimsID(x *store.Execution, e *store.InboxEntry) bool {
	p, ok := ParentIn(&e.Event)
	return ok && p.Token != "" && !HasChildToken(x, p.Token)
}

// HasChildToken reports whether x is the child with the given token.
func HasChildToken(x *store.Execution, token string) bool {
	return get[string](x.History, ChildTokenKey) == token
}

// AddressEnd adds the child's token, if it has one, to the event that reports its end.
func AddressEnd(end *store.Event, p Parent) {
	if p.Token != "" {
		_ = end.Meta.Set(ChildTokenKey, p.Token)
	}
}

// IsEndOf reports whether an end event belongs to this child, and not to an earlier child with the same id.
func IsEndOf(child *store.Child, end *store.Event) bool {
	token := get[string](end.Meta, ChildTokenKey)
	return token == "" || token == child.Key
}

// SetCancellingParent restricts a request to cancel to the child with p's token. It does nothing if p has not chosen
// the id.
func SetCancellingParent(cancel *store.Event, p Parent) {
	if p.Token != "" {
		_ = NameParent(cancel, p)
	}
}

// Cancels reports whether a request to cancel applies to an execution with the given parent, which may be zero.
func Cancels(cancel *store.Event, parent Parent) bool {
	return !HasCancellingParent(cancel) || get[Parent](cancel.Meta, ParentMeta).Token == parent.Token
}

// HasCancellingParent reports whether a request to cancel comes from a parent that has chosen the child's id.
func HasCancellingParent(cancel *store.Event) bool { return cancel.Meta.Has(ParentMeta) }

// StartsOtherJob reports whether x was stored for a child at a chosen id, and e starts a different job at that id.
func StartsOtherJob(x *store.Execution, e *store.InboxEntry) bool {
	isRunning := x.Status == store.StatusRunning || x.Status == store.StatusSuspended && e.Replayed // a suspension does not block a replay
	if x.ParentID == "" || !isRunning {
		return false
	}
	if e.Event.Kind != StartKind || !x.History.Has(ChildTokenKey) {
		return false
	}
	p, _ := ParentIn(&e.Event)
	return !HasChildToken(x, p.Token)
}

// WithoutParent returns a copy of x without its parent and everything that it has inherited from the parent.
func WithoutParent(x *store.Execution) *store.Execution {
	x = x.Clone()
	x.ParentID, x.ChildID = "", ""
	x.History.Delete(parentDefinition)
	x.History.Delete(ChildTokenKey)
	x.History.Delete(spawnValuesKey)
	x.History.Delete(SendersParentKey)
	x.History.Delete(prefixKey)
	x.History.Delete(originKey)
	x.History.Delete(senderKey)
	x.History.Delete(parentNotifiedKey)
	return x
}

// RequeuedChild is [Requeued] for a child that its parent is going to start again.
func RequeuedChild(x *store.Execution) *store.Execution {
	next := Requeued(x)
	parent, _ := ParentOf(x)
	SetParent(next, parent)
	KeepTenant(next, TenantOf(x))
	SetSpawnValues(next, SpawnValues(x))
	if sendersParent := get[string](x.History, SendersParentKey); sendersParent != "" {
		_ = next.History.Set(SendersParentKey, sendersParent)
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
