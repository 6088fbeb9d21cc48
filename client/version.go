package client

import (
	"fmt"
	"strconv"
	"strings"
)

// version is the version of an rqlite server. The zero value means unknown, and is treated as the newest version,
// because every server since version 7 sends its version in each response.
type version struct{ major, minor, patch int }

var (
	// linearizableSince is the first version in which the level linearizable works correctly.
	// Older servers treat an unknown level as weak.
	linearizableSince = version{8, 32, 4}

	// blobArraysSince is the first version that supports the parameter blob_array for queries, and
	// blobArraysInWritesSince the first that supports it for the rows of RETURNING.
	blobArraysSince         = version{8, 22, 0}
	blobArraysInWritesSince = version{9, 2, 0}

	// returningSince is the first version that returns the rows of RETURNING. Older servers apply the write without them.
	returningSince = version{8, 23, 0}

	// rollbackSince is the first version that always rolls back the transaction when a statement with RETURNING fails.
	// Older servers continue, and commit the other statements.
	rollbackSince = version{9, 4, 2}

	// skipsSnapshotsSince is the first version that takes no snapshot of an unchanged database.
	skipsSnapshotsSince = version{10, 0, 0}
)

// String returns the version as rqlite's releases are named, such as "8.43.4".
func (v version) String() string { return fmt.Sprintf("%d.%d.%d", v.major, v.minor, v.patch) }

// lacksReturning reports whether the server is known to return no rows for RETURNING. A server that was built from
// source reports only its major version, so a bare 8 proves nothing.
func (v version) lacksReturning() bool {
	isBare := v == version{major: returningSince.major}
	return v.before(returningSince) && !isBare
}

// parseVersion reads what a server says, such as "v8.32.4", "9.1" or "10". It
// returns the zero version for anything else.
func parseVersion(s string) version {
	s = strings.TrimPrefix(strings.TrimSpace(s), "v")
	if i := strings.IndexAny(s, "-+ "); i >= 0 {
		s = s[:i]
	}
	var v version
	parts := strings.SplitN(s, ".", 4)
	for i, dst := range []*int{&v.major, &v.minor, &v.patch} {
		if i == len(parts) {
			break
		}
		n, err := strconv.Atoi(parts[i])
		if err != nil || n < 0 {
			return version{}
		}
		*dst = n
	}
	return v
}

// before reports whether v is known and older than w.
func (v version) before(w version) bool {
	switch {
	case v == version{}:
		return false
	case v.major != w.major:
		return v.major < w.major
	case v.minor != w.minor:
		return v.minor < w.minor
	}
	return v.patch < w.patch
}
