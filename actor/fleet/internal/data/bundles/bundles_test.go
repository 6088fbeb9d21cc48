package bundles

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/requestlog"
	"github.com/quorate/quorate/store"
)

func TestOnlyItsCheckpointGivesABundleMeaning(t *testing.T) {
	var rows []store.Checkpoint
	add := func(b Bundle, label string, parts func([]store.Checkpoint) []store.Checkpoint) {
		b.Items = []requestlog.Item{{Request: requestlog.Request{Kind: requestlog.Label, Name: label}}}
		all, err := b.Rows(40)
		if err != nil {
			t.Fatal(err)
		}
		rows = append(rows, parts(all)...)
	}
	whole := func(all []store.Checkpoint) []store.Checkpoint { return all }
	add(Bundle{Name: "cursor", Link: 1}, "a", whole)
	add(Bundle{Name: "cursor", Link: 2, Before: 1}, "orphan", whole)
	add(Bundle{Name: "cursor", Link: 3, Before: 1}, "b", whole)
	add(Bundle{Name: "cursor", Link: 4, Before: 3}, "cut short", func(all []store.Checkpoint) []store.Checkpoint { return all[:1] })
	add(Bundle{Name: "result", Attempt: 1, Digest: DigestOf("1")}, "orphan", whole)
	add(Bundle{Name: "result", Attempt: 2, Digest: DigestOf("1")}, "c", whole)
	s, err := ReadShelf(rows)
	if err != nil {
		t.Fatal(err)
	}
	for c, want := range map[store.Checkpoint]string{
		{Name: "cursor", Revision: 7}:                    "",
		{Name: "cursor", Revision: RevisionOf(3, 2)}:     "ab",
		{Name: "cursor", Revision: RevisionOf(3, 2) + 1}: "ab", // as an earlier release goes on
		{Name: "cursor", Revision: RevisionOf(4, 3)}:     "an error",
		{Name: "result", Value: "1"}:                     "c",
		{Name: "result", Value: "2"}:                     "",
	} {
		got := ""
		bundles, err := s.Of(c)
		if err != nil {
			got = "an error"
		}
		for _, b := range bundles {
			got += b.Items[0].Name
		}
		if got != want {
			t.Errorf("%+v keeps %q, want %q", c, got, want)
		}
	}
}

func FuzzShelf(f *testing.F) {
	f.Add([]byte(`{"name":"a","link":1,"items":[{"kind":"stop"}]}`), int64(1<<countBits))
	f.Add([]byte(`{"name":"a","link":1,"before":1,"items":[]}`), int64(1<<countBits))
	f.Fuzz(func(t *testing.T, text []byte, revision int64) {
		if _, err := ReadShelf([]store.Checkpoint{{Name: record.SavedRequestsPrefix, Value: string(text)}}); err != nil {
			return
		}
		b, err := decodeBundle(text)
		if err != nil {
			return
		}
		s := &Shelf{ByName: map[string][]*Bundle{}}
		s.add(b)
		if chain, _ := s.Of(store.Checkpoint{Name: "a", Revision: revision}); len(chain) > 1 {
			t.Errorf("one bundle is given back %d times", len(chain))
		}
	})
}
