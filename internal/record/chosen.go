package record

import (
	"errors"
	"strconv"
	"strings"

	"github.com/quorate/quorate/store"
)

// A parent may choose the id of a child. That id may be another execution's, or have been an earlier child's. So
// such a parent has a mark, which goes with the child's start, its end and the request to cancel it.

const (
	ownMark     = "quorate_mark"        // in History, of the parent
	parentMark  = "quorate_parent_mark" // in History, of the child; and in Meta, of its end
	parentStart = "quorate_start"       // in History: the id of the event that made it a child
)

// Taken is the outcome of a child that has not started, since its id was in use.
const Taken = "taken"

// ErrTaken is flow.ErrTaken. Errors are stored by their texts, so this one must never change.
var ErrTaken = errors.New("the id is taken by another execution")

// AsParent returns an execution as its children know it.
func AsParent(x *store.Execution) Parent {
	return Parent{Definition: x.DefinitionID, ID: x.ID, Mark: textOf(x.History, ownMark)}
}

// MarkParent gives an execution a mark, unless it has one. No other run of its id may have had it.
func MarkParent(x *store.Execution, mark string) {
	if !x.History.Has(ownMark) {
		_ = x.History.Set(ownMark, mark)
	}
}

func textOf(o store.Object, key string) string {
	if !o.Has(key) {
		return ""
	}
	var text string
	_, _ = o.Get(key, &text)
	return text
}

// ClaimsID reports whether an event starts a child at a chosen id, and x is not that child.
func ClaimsID(x *store.Execution, e *store.InboxEntry) bool {
	p, ok := ParentIn(&e.Event)
	return ok && p.Mark != "" && textOf(x.History, parentStart) != e.Event.ID
}

// AddressEnd notes on the end of a child which parent it is for.
func AddressEnd(end *store.Event, p Parent) {
	if p.Mark != "" {
		_ = end.Meta.Set(parentMark, p.Mark)
	}
}

// IsEndFor reports false if the end of a child is for an earlier run of its parent's id.
func IsEndFor(parent *store.Execution, end *store.Event) bool {
	mark := textOf(end.Meta, parentMark)
	return mark == "" || mark == textOf(parent.History, ownMark)
}

// SignCancel notes that a request to cancel is a parent's, if that chooses ids.
func SignCancel(cancel *store.Event, p Parent) {
	if p.Mark != "" {
		_ = NameParent(cancel, p)
	}
}

// Cancels reports whether a request to cancel is meant for an execution that has this parent, or none.
func Cancels(cancel *store.Event, parent Parent) bool {
	var sender Parent
	if found, _ := cancel.Meta.Get(parentMeta, &sender); !found {
		return true
	}
	return sender.ID == parent.ID && (parent.Mark == "" || parent.Mark == sender.Mark)
}

// KeepAsItIs prepares an execution for a commit that is none of its business.
func KeepAsItIs(x *store.Execution) {
	if !x.Status.Finished() {
		KeepUnstarted(x)
	}
	if path, current := strings.CutSuffix(x.ActivePath, VersionMark+strconv.FormatInt(x.Version, 10)); current {
		x.ActivePath = path + VersionMark + strconv.FormatInt(x.Version+1, 10)
	}
}
