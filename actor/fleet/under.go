package fleet

import (
	"unicode"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet/internal/erasure"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Under assigns a job or workflow run to a tenant, by making [Method.Enqueue] begin its id with a prefix such
// as "acme/". You can then limit the tenant's work with [Limit.By], list it with [JobQuery.Prefix], and
// delete it with [Fleet.ErasePrefix]. End the prefix with a separator, because the rest of the id follows it
// directly.
//
// [Once] keys and [For] subjects are scoped to the prefix, so two tenants can use the same ones.
//
// The prefix from Under is inherited, at any depth, by jobs started with [EnqueueTo] and by spawned children. To
// override it, pass another Under to EnqueueTo. A child with an explicit id keeps that id, but still passes the
// prefix on.
//
// Under works with all forms of Enqueue. The error matches [store.ErrInvalid] in these cases:
//
//   - The caller supplies the id, as with [Method.Send]. Use Enqueue with For instead.
//   - The prefix is empty or is not valid text.
//   - The prefix is so long that the id would exceed the maximum length (see [store.Limits]). A generated id needs 32
//     more bytes.
//   - The prefix is "periodic/", which is reserved for [Periodic].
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
			"fleet: the prefix of Under has no final separator, so limits and erasures may mix up tenants; end it with a separator such as /")
	}
}
