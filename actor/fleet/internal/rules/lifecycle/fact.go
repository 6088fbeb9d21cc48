package lifecycle

import (
	"fmt"

	"github.com/quorate/quorate/store"
)

// Fact is a value that must be read from the database. The zero Fact is not known yet.
type Fact[T any] struct {
	Value   T
	IsKnown bool
}

// Known returns a fact that has been read.
func Known[T any](value T) Fact[T] { return Fact[T]{Value: value, IsKnown: true} }

// Found is the result of a search of the inbox: the event, or nil if there is none.
type Found = Fact[*store.InboxEntry]

// MissingFact names the fact without which a rule cannot decide. The caller reads that fact and asks again. Each
// constant has the name of the fact's field.
type MissingFact string

// Decided means that the rule lacks no fact, so its decision is valid.
const Decided MissingFact = ""

// The facts that rules may lack.
const (
	LacksCall          MissingFact = "Call"
	LacksCovered       MissingFact = "Covered"
	LacksCreator       MissingFact = "Creator"
	LacksFailedJob     MissingFact = "FailedJob"
	LacksNextRun       MissingFact = "NextRun"
	LacksOtherStart    MissingFact = "OtherStart"
	LacksPage          MissingFact = "Page"
	LacksParent        MissingFact = "Parent"
	LacksParkedCreator MissingFact = "ParkedCreator"
	LacksSends         MissingFact = "Sends"
	LacksStart         MissingFact = "Start"
)

// Unexpected returns the error for a caller that cannot read the fact, which is a fault of the program.
func (l MissingFact) Unexpected() error {
	return fmt.Errorf("a rule lacks the fact %s, which nothing reads", string(l))
}
