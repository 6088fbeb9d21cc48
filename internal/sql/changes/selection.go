package changes

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/store/engine"
)

// selection has the prefixes of the ids that are followed. They are sorted, and none begins with another.
type selection []string

var everything = selection{""}

// selectionOf returns the selection of some prefixes, or of everything if there are none. It rejects any prefix that the
// database would refuse, because that refusal would also fail the other watchers that share the request.
func selectionOf(prefixes []string) (selection, error) {
	if len(prefixes) == 0 {
		return everything, nil
	}
	var s selection
	for _, prefix := range slices.Sorted(slices.Values(prefixes)) {
		if len(prefix) > names.Longest || strings.Contains(prefix, "\x00") || !utf8.ValidString(prefix) {
			return nil, &engine.InvalidError{Field: "id prefix", Reason: "is too long, contains a NUL character, or is not valid UTF-8"}
		}
		if !s.has(prefix) {
			s = append(s, prefix)
		}
	}
	return s, nil
}

func (s selection) has(id string) bool {
	i, isEqual := slices.BinarySearch(s, id)
	return isEqual || i > 0 && strings.HasPrefix(id, s[i-1])
}

// digest identifies the selection without showing any id. It is empty for everything.
func (s selection) digest() string {
	joined := strings.Join(s, "\x00")
	if joined == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(joined))
	return hex.EncodeToString(sum[:16])
}
