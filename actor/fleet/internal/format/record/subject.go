package record

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// Work that is enqueued for a subject has the id PREFIX DEFINITION:SUBJECT. All senders must derive the same id, so
// this format must not change.

const (
	// subjectMeta is in the Meta of a start that was stored because its subject was free.
	subjectMeta = "quorate_for"

	maxSubjectBytes = 128
	// hashMark begins a subject that is replaced by its hash. Escaping never produces it.
	hashMark = "%23"
)

// A slash would put the work into another group of a limit, and a colon in a definition's name could make two ids
// equal.
var (
	subjectEscaper    = strings.NewReplacer("%", "%25", "/", "%2F")
	definitionEscaper = strings.NewReplacer("%", "%25", "/", "%2F", ":", "%3A")
)

// SubjectID returns the id of the job or run for a subject.
func SubjectID(prefix, definition, subject string) string {
	text := subjectEscaper.Replace(subject)
	isPrintable := utf8.ValidString(text) && !strings.ContainsFunc(text, unicode.IsControl)
	if len(text) > maxSubjectBytes || !isPrintable {
		sum := sha256.Sum256([]byte(subject))
		text = hashMark + hex.EncodeToString(sum[:16])
	}
	return prefix + definitionEscaper.Replace(definition) + ":" + text
}

// IsSubjectID reports whether an id has the form that [SubjectID] returns for a prefix and a definition.
func IsSubjectID(id, prefix, definition string) bool {
	subject, found := strings.CutPrefix(id, SubjectID(prefix, definition, ""))
	return found && subject != "" && !strings.Contains(subject, "/")
}

// HasHashedSubject reports whether an id from [SubjectID] has a hash in place of its subject.
func HasHashedSubject(id string) bool { return strings.Contains(id, ":"+hashMark) }

// ClaimSubject makes a start conditional: an enqueue or a commit stores it only if no other work holds its id.
func ClaimSubject(start *store.Event, claim plan.Claim) {
	_ = start.Meta.Set(subjectMeta, true)
	_ = start.Meta.Set(plan.ClaimKey, claim)
}

// HasClaim reports whether [ClaimSubject] has marked a start that is not stored yet.
func HasClaim(start *store.Event) bool { return start.Meta.Has(plan.ClaimKey) }

// ClaimedSubject reports whether a start was sent with [ClaimSubject].
func ClaimedSubject(start *store.Event) bool { return start.Meta.Has(subjectMeta) }

// MarkCancelledLate frees the subject of a run that was already failing when it was asked to cancel.
func MarkCancelledLate(run *store.Execution) { _ = run.History.Set(inboxrow.CancelledLate, true) }
