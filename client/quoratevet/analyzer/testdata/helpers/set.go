package helpers

import (
	"iter"
	"slices"
)

// Set has iterators over a map.
type Set struct{ members map[string]bool }

func (s Set) All() iter.Seq[string] { return s.Each }

func (s Set) Each(yield func(string) bool) {
	for member := range s.members {
		if !yield(member) {
			return
		}
	}
}

func (s Set) InOrder() iter.Seq[string] { return Alphabetical(s.All()) }

func Alphabetical(all iter.Seq[string]) iter.Seq[string] {
	return slices.Values(slices.Sorted(all))
}

func NonEmpty(all iter.Seq[string]) iter.Seq[string] {
	return func(yield func(string) bool) {
		for s := range all {
			if s != "" && !yield(s) {
				return
			}
		}
	}
}
