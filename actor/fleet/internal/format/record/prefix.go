package record

import (
	"strings"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Work that was enqueued under a prefix stores it, since the prefix is also the scope of subjects and keys. Releases up
// to 0.6 did not write the key.

const prefixKey = inboxrow.PrefixKey

// maxImpliedPrefix leaves room for the rest of an id.
const maxImpliedPrefix = 256

// PrefixOfGenerated returns the prefix for the ids that the work at id generates. stored is the [PrefixOf] of that
// work.
func PrefixOfGenerated(id, stored string) string {
	if stored != "" || strings.HasPrefix(id, PeriodicPrefix) {
		return stored
	}
	if inherited, isGenerated := ids.Cut(id); isGenerated && names.EndsWithSeparator(inherited) {
		return inherited
	}
	head := id[:min(len(id), maxImpliedPrefix)]
	return head[:strings.LastIndexByte(head, '/')+1]
}

// SetPrefix gives a start a prefix, unless that is empty.
func SetPrefix(start *store.Event, prefix string) {
	if prefix != "" {
		_ = start.Meta.Set(prefixKey, prefix) // its sender has checked the text
	}
}

// PrefixIn returns the prefix of a start, or "".
func PrefixIn(start *store.Event) string { return get[string](start.Meta, prefixKey) }

// PrefixOf returns the prefix that an execution passes on, or "".
func PrefixOf(x *store.Execution) string { return get[string](x.History, prefixKey) }

// KeepPrefix gives an execution a prefix, unless that is empty.
func KeepPrefix(x *store.Execution, prefix string) {
	if prefix != "" {
		_ = x.History.Set(prefixKey, prefix)
	}
}
