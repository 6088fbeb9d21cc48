package invoke

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/asked"
	"github.com/quorate/quorate/store"
)

// The requests that a handler's checkpoint keeps are a bundle, in rows of its own among the event's checkpoints. So the
// checkpoint's row has nothing but its value, as every release reads it.
//
// A bundle is stored first, and means nothing until the checkpoint's row refers to it. So that one write decides for both.
// A result refers to its bundle by the digest of its value, and a cursor by its revision.

// bundle is a stored format.
type bundle struct {
	// Name is the checkpoint's, and Attempt is [asked.Item.Attempt] of the writer.
	Name    string `json:"name"`
	Attempt int64  `json:"attempt"`
	// Fallback tells that OnFailure has written it.
	Fallback bool `json:"fallback,omitzero"`
	// Digest is that of a result.
	Digest string `json:"digest,omitzero"`
	// Link is that of a cursor, and Before that of the bundle with its earlier pages, or 0.
	Link   int64 `json:"link,omitzero"`
	Before int64 `json:"before,omitzero"`

	Encoded json.RawMessage `json:"items"`
	items   []asked.Item
}

// The revision of a cursor is a link above a count. The link is 0 if the cursor keeps nothing. The count grows with each
// cursor of any name. A release that knows no bundles adds 1, which leaves the link as it is.
const countBits = 32

func revisionOf(link, count int64) int64 { return link<<countBits | count }
func linkOf(revision int64) int64        { return revision >> countBits }
func countOf(revision int64) int64       { return revision & (1<<countBits - 1) }

func digestOf(value string) string {
	sum := sha256.Sum256([]byte(value))
	return hex.EncodeToString(sum[:16])
}

// part is the value of one row of a bundle.
type part struct {
	Of    int    `json:"of"` // how many there are
	Bytes []byte `json:"bytes"`
}

// rows returns the bundle in parts of a size.
func (b *bundle) rows(partSize int) ([]store.Checkpoint, error) {
	var err error
	b.Encoded, err = json.Marshal(b.items)
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(b)
	if err != nil {
		return nil, err
	}
	b.Encoded = nil
	token, parts := stream.NewToken(), slices.Collect(slices.Chunk(text, partSize))
	rows := make([]store.Checkpoint, len(parts))
	for i := range parts {
		value, _ := json.Marshal(part{Of: len(parts), Bytes: parts[i]}) // bytes always encode
		rows[i] = store.Checkpoint{Name: fmt.Sprintf("%s%s/%06d", record.KeptPrefix, token, i), Value: string(value)}
	}
	return rows, nil
}

// shelf is the bundles of an event.
type shelf struct {
	byName   map[string][]*bundle
	lastLink int64 // the highest
	bytes    int
}

// readShelf returns the complete bundles among rows, which all have [record.KeptPrefix].
func readShelf(rows []store.Checkpoint) (*shelf, error) {
	slices.SortFunc(rows, func(a, b store.Checkpoint) int { return strings.Compare(a.Name, b.Name) })
	s := &shelf{byName: make(map[string][]*bundle)}
	var token string
	var parts [][]byte
	for _, row := range rows {
		s.bytes += len(row.Value)
		var p part
		if err := json.Unmarshal([]byte(row.Value), &p); err != nil {
			return nil, err
		}
		next, _, _ := strings.Cut(strings.TrimPrefix(row.Name, record.KeptPrefix), "/")
		if next != token {
			token, parts = next, nil
		}
		parts = append(parts, p.Bytes)
		if len(parts) != p.Of {
			continue
		}
		b, err := decodeBundle(slices.Concat(parts...))
		if err != nil {
			return nil, err
		}
		s.add(b)
	}
	return s, nil
}

func decodeBundle(text []byte) (*bundle, error) {
	b := new(bundle)
	if err := json.Unmarshal(text, b); err != nil {
		return nil, err
	}
	items, err := asked.Decode(b.Encoded)
	b.items, b.Encoded = items, nil
	return b, err
}

func (s *shelf) add(b *bundle) {
	s.byName[b.Name] = append(s.byName[b.Name], b)
	s.lastLink = max(s.lastLink, b.Link)
}

func (s *shelf) allItems() (items []asked.Item) {
	for _, bundles := range s.byName {
		for _, b := range bundles {
			items = append(items, b.items...)
		}
	}
	return items
}

// of returns the bundles that a checkpoint refers to, the oldest first.
func (s *shelf) of(c store.Checkpoint) ([]*bundle, error) {
	if c.Revision == 0 {
		return s.ofResult(c), nil
	}
	byLink := make(map[int64]*bundle)
	for _, b := range s.byName[c.Name] {
		byLink[b.Link] = b
	}
	var chain []*bundle
	for link := linkOf(c.Revision); link > 0; {
		b := byLink[link]
		if b == nil || b.Before >= link {
			return nil, fmt.Errorf("%w: some of the requests that it keeps are missing", store.ErrInvalidData)
		}
		chain = append(chain, b)
		link = b.Before
	}
	slices.Reverse(chain)
	return chain, nil
}

// ofResult returns the bundle of a result, if it has one. An earlier attempt may have left another, and died before its result.
func (s *shelf) ofResult(c store.Checkpoint) []*bundle {
	if len(s.byName[c.Name]) == 0 {
		return nil
	}
	digest := digestOf(c.Value)
	fitting := slices.DeleteFunc(slices.Clone(s.byName[c.Name]), func(b *bundle) bool { return b.Digest != digest })
	if len(fitting) == 0 {
		return nil
	}
	return []*bundle{slices.MaxFunc(fitting, func(a, b *bundle) int { return cmp.Compare(a.Attempt, b.Attempt) })}
}
