package store

import "github.com/quorate/quorate/internal/base/hidden"

// commitContents describes a commit that has not been encoded yet.
type commitContents struct {
	// HasStatements tells that [Commit.Exec] was called on the commit, or on one that has joined it.
	HasStatements bool
	// Bytes is about the size of the application's data in the parts that a fleet uses.
	Bytes int
	// LoadedBytes is the size of the document from which the execution was loaded. The execution keeps that text in
	// memory however it changes, in order to preserve unknown fields.
	LoadedBytes int
}

// Contents describes a commit, whose execution may be nil.
func (bridge) Contents(c *Commit) commitContents {
	n, loaded := 0, 0
	if x := c.Execution; x != nil {
		n += len(x.Context.raw) + len(x.Children.raw) + len(x.History.raw)
		if x.origin != nil {
			loaded = len(x.origin.raw)
		}
	}
	if c.Trace != nil {
		n += len(c.Trace.raw)
	}
	for i := range c.Sends {
		n += len(c.Sends[i].Event.Data.raw) + len(c.Sends[i].Event.Meta.raw)
	}
	for i := range c.Replies {
		n += len(c.Replies[i].Data.raw)
	}
	for i := range c.Children {
		n += len(c.Children[i].Child.Result.raw)
	}
	for i := range c.statements {
		n += c.statements[i].Size()
	}
	for _, row := range hidden.Of(c).journalRows {
		n += len(row.Data)
	}
	return commitContents{HasStatements: len(c.statements) > 0, Bytes: n, LoadedBytes: loaded}
}
