package runlog

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"

	"github.com/quorate/quorate/internal/json/jsontext"
)

// InputDigest stands for the input of a start.
func InputDigest(input json.RawMessage) string {
	sum := sha256.Sum256(jsontext.AppendCompact(nil, string(input)))
	return hex.EncodeToString(sum[:8])
}

// StartDigest returns the [InputDigest] of a run's start, from the first entry of its journal. A run that has continued as
// new has another input there, and keeps the digest beside it.
func StartDigest(first *Entry) string {
	if first.Digest != "" {
		return first.Digest
	}
	return InputDigest(first.Value)
}

// HasContinued reports whether a journal, of which it takes the first entry, was begun by continuing as new.
func HasContinued(first *Entry) bool { return first.Digest != "" }
