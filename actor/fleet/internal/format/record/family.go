package record

import (
	"strings"

	"github.com/quorate/quorate/store"
)

// Parent is the execution that is notified when a child ends. The child's start names it. Its JSON is stored.
type Parent struct {
	Definition, ID string
	Token          string `json:"Mark,omitempty"` // the child's token, if the parent has chosen the id: see [ClaimsID]
}

// NameParent makes an event the start of a child.
func NameParent(start *store.Event, p Parent) error { return start.Meta.Set(ParentMeta, p) }

// ParentIn returns the parent that has sent an event, if it starts a child.
func ParentIn(e *store.Event) (Parent, bool) {
	if e.Kind != StartKind {
		return Parent{}, false
	}
	p := get[Parent](e.Meta, ParentMeta)
	return p, p.Definition != "" && p.ID != ""
}

// StartsChild reports whether an event names a parent.
func StartsChild(e *store.InboxEntry) bool {
	_, ok := ParentIn(&e.Event)
	return ok
}

// SetParentFromStart copies the tenant of e to x and, if e starts a child, also its parent and carried values. It does
// nothing if e is nil, if x already has a parent, or if e claims an id that x already uses.
func SetParentFromStart(x *store.Execution, e *store.InboxEntry) {
	if e == nil || x.ParentID != "" {
		return
	}
	p, isChild := ParentIn(&e.Event)
	idTaken := p.Token != "" && (HasStarted(x) || x.Status.Finished())
	if idTaken {
		return
	}
	KeepTenant(x, tenantIn(e.Event.Meta))
	if isChild {
		SetParent(x, p)
		copySendersParent(x, &e.Event)
		SetSpawnValues(x, ValuesOf(&e.Event))
		if MendsOf(&e.Event) > 0 {
			_ = x.History.Set(parentNotifiedKey, true)
		}
	}
}

// SetParent makes an execution a child.
func SetParent(x *store.Execution, p Parent) {
	x.ParentID, x.ChildID = p.ID, x.ID
	_ = x.History.Set(parentDefinition, p.Definition)
	if p.Token != "" {
		_ = x.History.Set(ChildTokenKey, p.Token)
	}
}

// ParentOf returns the parent of x, and false if x has no parent in a fleet.
func ParentOf(x *store.Execution) (Parent, bool) {
	p := Parent{Definition: get[string](x.History, parentDefinition), ID: x.ParentID, Token: get[string](x.History, ChildTokenKey)}
	return p, p.Definition != "" && p.ID != ""
}

// Child is the data of the event that reports a child's end to its parent. Handlers receive it as a fleet.Child. It is
// stored under the names of its fields.
type Child struct {
	ID, Definition string
	Finished       bool
	Outcome        string
	Result         store.Object
	Status         store.Status `json:",omitempty"` // see [Child.EndStatus]
	Error          string       `json:",omitempty"`
}

// EndStatus returns Status. Earlier releases sent no status, so for their events it derives one from the outcome.
func (c *Child) EndStatus() store.Status {
	switch {
	case c.Status != "":
		return c.Status
	case c.Outcome == Failed:
		return store.StatusFailed
	case c.Outcome == Cancelled, c.Outcome == Terminated, c.Outcome == Discarded, c.Outcome == Deleted:
		return store.StatusCancelled
	}
	return store.StatusDone
}

// SetResult stores the result that x's parent receives when x ends.
func SetResult(x *store.Execution, o store.Object) error { return x.History.Set(result, o) }

// EndOf returns the data that reports the end of the finished execution x to its parent.
func EndOf(x *store.Execution) Child {
	c := Child{ID: x.ID, Definition: x.DefinitionID, Finished: true, Outcome: x.Outcome, Status: x.Status, Error: x.Error}
	if _, err := x.History.Get(result, &c.Result); err != nil {
		c.Error = strings.TrimSpace(c.Error + "\nthe result cannot be read: " + err.Error())
	}
	return c
}

// EndedChild returns the id of the child whose end an event reports, or "" if it is another event.
func EndedChild(e *store.Event) string {
	definition, ok := strings.CutPrefix(e.Kind, ChildPrefix)
	if !ok || !get[bool](e.Data, "Finished") || get[string](e.Data, "Definition") != definition {
		return ""
	}
	return get[string](e.Data, "ID")
}

// HandlesChildEnds reports whether x has spawned a child of this definition in a program that handles the ends of such
// children.
func HandlesChildEnds(x *store.Execution, definition string) bool {
	return x.History.Has(handlesChildEndsPrefix + definition)
}

// MarkHandlesChildEnds records that x has spawned a child of this definition in a program that handles the ends of such
// children.
func MarkHandlesChildEnds(x *store.Execution, definition string) error {
	if HandlesChildEnds(x, definition) {
		return nil
	}
	return x.History.Set(handlesChildEndsPrefix+definition, true)
}
