package runlog

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"

	"github.com/quorate/quorate/internal/json/jsontext"
)

// InputDigest returns a hash of the input of a start.
func InputDigest(input json.RawMessage) string {
	sum := sha256.Sum256(jsontext.AppendCompact(nil, string(input)))
	return hex.EncodeToString(sum[:8])
}

// StartDigest returns the [InputDigest] of a run's start, given the first entry of its journal. If the run has
// continued as new, that entry has another input, and stores the original digest as well.
func StartDigest(first *Entry) string {
	if first.Digest != "" {
		return first.Digest
	}
	return InputDigest(first.Value)
}

// HasContinued reports whether the journal with this first entry was begun by continuing as new.
func HasContinued(first *Entry) bool { return first.Digest != "" }
