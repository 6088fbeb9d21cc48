package record

import "github.com/quorate/quorate/store"

// Work that was enqueued under a prefix gives it to the ids that it generates. Its own id cannot tell that, since an
// application may choose one of the same form. Releases up to 0.6 did not write the key.

// prefixKey is in the Meta of a start, and in the History of the execution that the start begins.
const prefixKey = "quorate_prefix"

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
