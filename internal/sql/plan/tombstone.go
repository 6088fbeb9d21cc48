package plan

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store/engine"
)

// A deletion leaves no row that could show whether a request was applied, so it stores a token in quorate_sent:
//
//   - The token ends with a part that is unique to the deletion. Its sender thus learns whether it was the one that
//     removed the execution, even if the request arrived twice.
//   - For a young execution, the token begins with a tombstone, which identifies the creation. A creation that is resent
//     after a lost response is refused if its tombstone exists, because it would bring the execution back. A first
//     request cannot check that, because the id's previous execution may have been created in the same millisecond.
//     Its receipt protects it instead: see joint_receipts.go.
//
// The tokens sort by the time at which they expire. Later deletions remove the expired ones, so no fleet is needed.

const (
	// ResendLife is how long a creation may be resent. Later, its tombstone may be missing.
	ResendLife = time.Hour
	// clockMargin allows for the different clocks of the processes that create, delete and sweep.
	clockMargin = time.Hour
	// youth is the age up to which a deleted execution gets a tombstone.
	youth = ResendLife + clockMargin
)

const hasTokenInRange = `(SELECT 1 FROM quorate_sent s WHERE s.token>=w.a AND s.token<w.b LIMIT 1)=1`

var (
	// FindTokens takes rows from [TokenRange], and returns the prefixes with which a token begins.
	FindTokens = NewText("deleted", `WITH w(a,b) AS (VALUES {(?,?)}) SELECT w.a AS prefix FROM w WHERE `+hasTokenInRange)

	// requireUndeletedText writes nothing, but violates a constraint if a tombstone exists. It follows the creations,
	// because on PostgreSQL a deletion may commit while they wait for its lock.
	requireUndeletedText = NewText("undeleted", `WITH w(a,b) AS (VALUES {(?,?)}) INSERT INTO quorate_sent(token) SELECT NULL FROM w WHERE `+hasTokenInRange)
)

// MayRecreate reports whether the write is a creation that an earlier request may have applied, and that nothing else
// keeps from being applied again after a deletion.
func (w *Write) MayRecreate() bool {
	return w.Kind == KindCommit && w.Base == 0 && w.Uncertain && !w.Consumes()
}

// IsYoung reports whether an execution needs a tombstone if it is deleted now. created is in microseconds since 1970.
func IsYoung(created int64, now time.Time) bool { return now.Sub(time.UnixMicro(created)) < youth }

// Tombstone returns the beginning of the token that the deletion of a young execution stores. It depends only on the
// millisecond of the creation, which the token of the creating commit also shows.
func Tombstone(id string, created int64) string {
	at := time.UnixMilli(created / 1000)
	prefix := ExpiringAt(at.Add(youth + clockMargin))
	sum := sha256.Sum256([]byte(prefix + id))
	return prefix + hex.EncodeToString(sum[:8])
}

// DeletionToken returns a new token for the deletion of an execution.
func DeletionToken(id string, created int64, now time.Time) string {
	if IsYoung(created, now) {
		return ids.RandomAfter(Tombstone(id, created))
	}
	return ids.RandomAfter(ExpiringAt(now.Add(clockMargin)))
}

// ExpiringAt returns the prefix of the deletions' tokens that expire at the given time. The "x" puts them
// above the tokens of sends, which begin with a time, and below those of keys.
func ExpiringAt(t time.Time) string { return fmt.Sprintf("x%012x", t.UnixMilli()) }

// TokenRange returns the bounds of the tokens that begin with a prefix.
func TokenRange(prefix string) []engine.Value {
	return []engine.Value{engine.Text(prefix), engine.Text(prefix + "g")} // "g" sorts after all hexadecimal digits.
}
