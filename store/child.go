package store

import (
	"encoding/json"
	"fmt"
)

// Child is what a parent execution records about one of its children, such as the child's result.
//
// Like an [Execution], it preserves the JSON that it was decoded from. A stored value of the wrong
// type reads as the field's zero value, and is preserved until you set the field.
type Child struct {
	// RootPath is the name of the child's definition, if a fleet created the child. Programs that
	// run state machines store the child's initial state here instead: see [Execution.RootPath].
	RootPath string
	// Finished reports whether the child has ended.
	Finished bool
	// Outcome describes how the child ended. An empty string is stored as null.
	Outcome string
	// Result is the child's output.
	Result Object
	// Submachine reports whether the child runs a definition of its own, rather than a part of its
	// parent's state machine. A fleet sets it for every child that it creates.
	Submachine bool
	// Key is the application's name for the child, or "".
	Key string

	origin *jsonDocument
}

var childFields = [...]field{
	{"root_path", loose}, {"finished", 0}, {"outcome", loose | nullable}, {"result", 0}, {"submachine", loose}, {"key", loose},
}

// values returns where the Go fields are, in the order of childFields.
func (c *Child) values() [len(childFields)]any {
	return [...]any{&c.RootPath, &c.Finished, &c.Outcome, &c.Result, &c.Submachine, &c.Key}
}

// Child returns e's record of the child execution with the given id, from e.Children. found is
// false if there is no such record. If the stored value is not a valid child, the error is an
// [*InvalidDataError] with e's id.
func (e *Execution) Child(id string) (child Child, found bool, err error) {
	m, found := e.Children.find(id)
	if !found {
		return Child{}, false, nil
	}
	child, invalid := parseChild(e.Children.raw[m.start:m.end])
	if invalid != nil {
		return Child{}, true, &InvalidDataError{ID: e.ID, Reason: fmt.Sprintf("child %q: %s", id, invalid.Reason)}
	}
	return child, true, nil
}

// SetChild stores child in e.Children under the child execution's id, replacing any existing
// record. The change is saved when you commit e. SetChild returns the same errors as [Object.Set].
func (e *Execution) SetChild(id string, child Child) error {
	text, err := child.MarshalJSON()
	if err != nil {
		return err
	}
	return e.Children.Set(id, json.RawMessage(text))
}

// MarshalJSON returns the child as compact JSON. See [Object.MarshalJSON] about HTML escaping.
func (c Child) MarshalJSON() ([]byte, error) {
	values := c.values()
	return appendFields(nil, c.origin, childFields[:], values[:])
}

// UnmarshalJSON decodes data into c, replacing its contents. It returns an [*InvalidDataError] if
// data or its "result" is not a JSON object, or if "finished" is not a boolean.
func (c *Child) UnmarshalJSON(data []byte) error {
	parsed, err := parseChild(string(data))
	if err != nil {
		return err
	}
	*c = parsed
	return nil
}

func parseChild(text string) (Child, *InvalidDataError) {
	d, err := parseDocument(text, childFields[:])
	if err != nil {
		return Child{}, &InvalidDataError{Reason: err.Error()}
	}
	c := Child{origin: d}
	values := c.values()
	if problem := d.read(childFields[:], values[:]); problem != "" {
		return Child{}, &InvalidDataError{Reason: problem}
	}
	return c, nil
}
