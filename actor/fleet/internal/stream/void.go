package stream

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// A void entry takes back those of its key. It has a new attempt and null as its data, so a reader of any release drops them.

// EncodeVoid returns the text of such an entry.
func EncodeVoid(key string) string {
	text, _ := Encode[any](key, NewToken(), nil) // null always fits
	return strings.TrimSuffix(text, "}") + `,"void":true}`
}

// Shows reports whether a stream has entries of a key that no void one has taken back. It reads all that is kept.
func Shows(ctx context.Context, s *store.Store, id, key string) (shows bool, _ error) {
	key = record.Storable(key, maxKey)
	for at := (position{id: id}); ; {
		pages, err := read(ctx, s, []position{at})
		if err != nil {
			return false, err
		}
		for _, r := range pages[0].rows {
			at.cursor = r.cursor
			if e, err := decode[json.RawMessage](id, r); err == nil && e.Key == key {
				shows = !e.Void
			}
		}
		if !pages[0].more {
			return shows, nil
		}
	}
}
