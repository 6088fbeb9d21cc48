package store

import (
	"cmp"
	"fmt"
	"math"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/base/option"
)

// Limits restricts the size of the names, states and commits that a store accepts: see
// [WithLimits]. A zero field selects its default.
type Limits struct {
	// MaxName is the maximum size of an id, path or other name, in bytes. The default is 1,024. It
	// cannot exceed 1,300, because PostgreSQL could not index longer names.
	MaxName int
	// MaxState is the maximum size of an execution's JSON, in bytes. The default is 16 MiB. A
	// commit that changes the status may exceed the limit by 128 KiB, so that an execution at the
	// limit can still be suspended or ended. [Execution.Context] itself gets no extra room.
	MaxState int
	// MaxCommit is the maximum size of a commit with its side effects, in bytes. The default is 32
	// MiB.
	MaxCommit int
	// MaxRows is the maximum number of side effects in a commit, such as emits, timers and spawns.
	// It also limits the sequence numbers in one acknowledgement. The default is 100,000.
	MaxRows int
}

// complete checks the limits and gives those that are 0 their defaults.
func (l *Limits) complete() error {
	if l.MaxName > names.Longest {
		return tooLarge("Limits.MaxName", l.MaxName, names.Longest)
	}
	return cmp.Or(
		option.Default("Limits.MaxName", &l.MaxName, 1024),
		option.Default("Limits.MaxState", &l.MaxState, 16<<20),
		option.Default("Limits.MaxCommit", &l.MaxCommit, 32<<20),
		option.Default("Limits.MaxRows", &l.MaxRows, 100_000),
	)
}

// stateLimit returns how large the JSON of an execution may be in a commit that puts it into list.
func (l *Limits) stateLimit(e *Execution, list string) int {
	limit := l.MaxState
	if e.origin != nil {
		limit = max(limit, len(e.origin.raw)) // its writer may have had a higher limit
	}
	changesList := e.Version != 0 && e.base.known() && e.base.list != list
	if !changesList || len(e.Context.raw) > limit {
		return l.MaxState
	}
	return limit + min(128<<10, math.MaxInt-limit)
}

func tooLarge(field string, size, limit int) error {
	return &InvalidError{Field: field, Reason: fmt.Sprintf("is %d, above the limit of %d", size, limit), TooLarge: true}
}

// name checks that every engine can store an id or path.
func (l *Limits) name(field, s string) error { return names.Check(field, s, l.MaxName) }

// text checks a name that may be empty.
func (l *Limits) text(field, s string) error {
	if s == "" {
		return nil
	}
	return l.name(field, s)
}

// checkDocument checks an encoded JSON document.
func checkDocument(field, s string, limit int) error {
	if len(s) > limit {
		return tooLarge(field, len(s), limit)
	}
	if !utf8.ValidString(s) {
		return &InvalidError{Field: field, Reason: "is not valid UTF-8"}
	}
	return nil
}
