package store

// versionRow is what a row says about the commits made to it.
type versionRow struct {
	version           int64  // NoVersion if there is no row
	token             string // of the commit that made this version
	previousToken     string // of the one before
	hasInvalidVersion bool   // the version is not a number, so that no commit can win
	rollback          error  // the version is older than one that was acknowledged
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

// verdict tells from the row what became of a commit whose answer was lost.
func (w *Write) verdict(row versionRow) verdict {
	c := w.rows.Commit
	atBase := row.version == c.Base && c.Base > 0
	switch {
	case row.version != NoVersion && (row.token == w.rows.Token || row.previousToken == w.rows.Token || w.hasAppliedSuccessor(row)):
		return verdictWon
	case row.hasInvalidVersion:
		return verdictUnclear
	case row.version == c.Base+1, row.version == c.Base+2: // before would be ours
		return verdictLost
	case atBase && c.BaseKnown && row.token != c.BaseToken:
		return verdictLost
	case atBase, row.version == NoVersion && c.Base == 0:
		return verdictOpen
	}
	return verdictUnclear
}
