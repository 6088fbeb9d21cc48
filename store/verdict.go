package store

// Two workers can write the same state for different events, so the state does not identify a commit. Each commit
// therefore writes a token of 128 bits into its execution's row: the time, and 80 random bits. The row keeps the
// tokens of its last two commits.

// versionRow is the part of an execution's row that shows which commits were applied.
type versionRow struct {
	version       int64  // NoVersion if there is no row
	token         string // the token of the commit that wrote this version
	previousToken string // the token of the commit that wrote the previous version
	definition    string
	created       int64 // in microseconds since 1970, or 0 if that is not known
	// isPossiblyDeleted is set for a creation whose own row may have been deleted, so that this row, or its absence, says
	// nothing about that creation.
	isPossiblyDeleted bool
	isFleetWork       bool  // see [Store.markFleetWork]
	hasExpiry         bool  // by its label
	hasInvalidVersion bool  // the version is not a number, so that no commit can win
	rollback          error // set if the version is lower than one that was acknowledged
}

const invalidVersion = "version is not an integer"

// check returns an error if the row, which has the given id, is invalid or was rolled back.
func (r versionRow) check(id string) error {
	if r.hasInvalidVersion {
		return &InvalidDataError{ID: id, Reason: invalidVersion}
	}
	return r.rollback
}

// versionRows holds the rows that were read back, by execution id.
type versionRows map[string]versionRow

// get returns the row of an execution. Its version is NoVersion if the execution does not exist.
func (rows versionRows) get(id string) versionRow {
	if row, found := rows[id]; found {
		return row
	}
	return versionRow{version: NoVersion}
}

// verdict is what an execution's row proves about a commit.
type verdict uint8

const (
	verdictUnclear verdict = iota
	verdictWon             // the row carries the commit's own token
	verdictLost            // another commit took its place
	verdictOpen            // the row is still as it was before: it may yet be applied
)

// verdict returns what row proves about the commit w. It is unclear if the row was deleted, or if later commits have
// overwritten both tokens.
func (w *Write) verdict(row versionRow) verdict {
	c := w.encoded.Commit
	atBase := row.version == c.Base && c.Base > 0
	switch {
	case row.version != NoVersion && (row.token == w.encoded.Token || row.previousToken == w.encoded.Token || w.hasAppliedSuccessor(row)):
		return verdictWon
	case row.hasInvalidVersion, row.isPossiblyDeleted:
		return verdictUnclear
	case row.version == c.Base+1, row.version == c.Base+2: // Had w won, one of the two tokens would be its own.
		return verdictLost
	case row.version != NoVersion && w.isReplacedBy(row):
		return verdictLost
	case atBase && c.BaseKnown && row.token != c.BaseToken:
		return verdictLost
	case atBase, row.version == NoVersion && c.Base == 0:
		return verdictOpen
	}
	return verdictUnclear
}

// isReplacedBy reports whether row, which lacks the token of the commit w, shows that another commit took the place of
// w. Its version alone may not show that, because typed records and shared updates skip versions.
func (w *Write) isReplacedBy(row versionRow) bool {
	c := w.encoded.Commit
	if c.Base > 0 {
		return c.BaseToken != "" && row.previousToken == c.BaseToken
	}
	isOtherCreation := row.created/1000 != c.Created/1000 // Resolve knows only the millisecond.
	return isOtherCreation || row.previousToken == ""
}
