package rqlitetest

import (
	"fmt"
	"slices"
)

// quirks are the ways in which an older release of rqlite differs from 10.2.7. The zero value has none.
type quirks struct {
	// returnsNoRows makes a write with RETURNING answer with counters.
	returnsNoRows bool
	// hasOldParser loses the rows of RETURNING for more statements: see [oldParserRejects].
	hasOldParser bool
	// lacksTableFunctions loses the rows of RETURNING for a statement that reads a function, such as json_each(?).
	lacksTableFunctions bool
	// continuesAfterReturning makes a transaction continue, and commit, after a statement with RETURNING has failed.
	continuesAfterReturning bool
	// ignoresBlobArrayInWrites makes /db/execute send blobs in base64, whatever the request asks for.
	ignoresBlobArrayInWrites bool
}

// quirksOf returns the quirks of a release such as "v8.43.4".
func quirksOf(release string) (quirks, error) {
	v := make([]int, 3)
	if _, err := fmt.Sscanf(release, "v%d.%d.%d", &v[0], &v[1], &v[2]); err != nil {
		return quirks{}, fmt.Errorf("rqlitetest: Emulate(%q): name a release such as \"v8.43.4\"", release)
	}
	isBefore := func(fixed ...int) bool { return slices.Compare(v, fixed) < 0 }
	return quirks{
		returnsNoRows:            isBefore(8, 23, 0),
		lacksTableFunctions:      isBefore(8, 34, 2),
		hasOldParser:             isBefore(9, 0, 0),
		ignoresBlobArrayInWrites: isBefore(9, 2, 0),
		continuesAfterReturning:  isBefore(9, 4, 2),
	}, nil
}
