package fleet

import (
	"unicode"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet/internal/erasure"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Under lets [Method.Enqueue] make an id that begins with a prefix, such as "acme/". By that, [Limit.By], lists and
// [Fleet.ErasePrefix] know whose work it is. End the prefix with a separator, since hexadecimal digits follow it.
//
// A [Once] key then counts within the definition and the prefix, so two tenants may use the same key.
//
// What such work starts with [EnqueueTo] or spawns gets the prefix too, in all generations. EnqueueTo may name another
// one. A child at an id of your own keeps that id, and passes the prefix on. A worker of release 0.6 passes nothing on.
//
// It serves all forms of Enqueue. Where the caller gives an id, as to [Method.Send], the error is [store.ErrInvalid]. So
// it is for a prefix that is empty, that is no valid text, or that leaves less than 32 bytes of an id: see [store.Limits].
// And so it is for "periodic/", with which the ids of [Periodic] begin.
func Under(prefix string) SendOption {
	return func(s *sending) {
		s.prefix = prefix
		if err := (erasure.Target{Text: prefix, Prefix: true}).Check(); err != nil {
			s.invalid = err
		}
		if prefix == record.PeriodicPrefix {
			s.invalid = &store.InvalidError{Field: "Under", Reason: "is the prefix of periodic jobs, which would be listed and erased with this tenant; choose another"}
		}
	}
}

// checkGivenID refuses the options that do not go with an id of the caller's.
func (s *sending) checkGivenID() error {
	if s.prefix != "" {
		return &store.InvalidError{Field: "Under", Reason: "is for Enqueue, which makes the id; begin your own id with the prefix instead, or use Enqueue with For"}
	}
	if s.subject != "" {
		return &store.InvalidError{Field: "For", Reason: "is for Enqueue, which derives the id from the subject; use Enqueue, or leave it out and get the id from IDFor"}
	}
	return nil
}

// warnOfOpenPrefix reports a prefix that runs into the digits behind it. The jobs of "customer/7" would pass for those of
// "customer/70".
func (f *Fleet) warnOfOpenPrefix(s *sending) {
	last, _ := utf8.DecodeLastRuneInString(s.prefix)
	if unicode.IsLetter(last) || unicode.IsDigit(last) {
		f.process.WarnOfMistake(s.DefinitionID, s.ExecutionID,
			"fleet: nothing tells where the prefix of Under ends, so limits and erasures may mix up tenants; end it with a separator such as /")
	}
}
