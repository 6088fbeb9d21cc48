package joblist

import (
	"cmp"
	"context"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// LatestFailures returns the errors of each definition's latest jobs and runs that have ended as failed: of at least n, if
// there are so many. It reads no inputs.
func LatestFailures(ctx context.Context, s *store.Store, n int) ([]tables.Failure, error) {
	t := tables.Jobs{Store: s}
	c, err := readCatalog(ctx, t, "")
	if err != nil {
		return nil, err
	}
	return t.Failures(ctx, c.shelves, c.ended, n)
}

// comparedBytes is how much of two errors tells whether they are alike. Only their beginnings are read, and not equally far.
const comparedBytes = 150

// CauseOf returns a text that is the same for errors which differ only in ids, amounts and the like. It is never empty.
func CauseOf(failure string) string {
	kind := errortext.Kind(BeginningOf(failure))
	return cmp.Or(strings.Join(strings.Fields(kind), " "), "no error text")
}

// BeginningOf returns the first line of an error, and ends a long one between two words.
func BeginningOf(failure string) string {
	line := errortext.FirstLine(failure)
	if len(line) <= comparedBytes {
		return line
	}
	line = strings.ToValidUTF8(line[:comparedBytes], "")
	if end := strings.LastIndexByte(line, ' '); end > 0 {
		return line[:end]
	}
	return line
}
