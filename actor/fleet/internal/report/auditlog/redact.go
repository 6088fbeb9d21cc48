package auditlog

import (
	"encoding/json"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

const (
	// Withheld stands for the value of a filter by label or error. That is often a customer's, and an entry
	// does not name all the executions whose erasure would have to remove it.
	Withheld = "…"

	// Erase is the action of erasures. Their entries stay as they are, since they are the proof.
	Erase = tables.EraseAction

	erasedText = "(erased)"
)

// Redact returns a stored entry without the executions that are erased, and without the texts that may quote them. Who did what,
// when and to how many stays. It reports false if the entry names none of them, or cannot be read.
func Redact(entry string, erased func(id string) bool) (string, bool) {
	var c Change
	if json.Unmarshal([]byte(entry), &c) != nil || c.Action == Erase || !slices.ContainsFunc(c.Executions, erased) {
		return entry, false
	}
	c.Executions = slices.DeleteFunc(c.Executions, erased)
	c.Target = erasedText
	if c.Error != "" {
		c.Error = erasedText
	}
	redacted, err := json.Marshal(c)
	if err != nil {
		return entry, false
	}
	return string(redacted), true
}
