package fleet

import (
	"github.com/quorate/quorate/actor/fleet/internal/erasure"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/store"
)

// Under assigns a job or workflow run to a tenant, by making [Method.Enqueue] begin its id with a prefix such
// as "acme/". You can then limit the tenant's work with [Limit.By], list it with [JobQuery.Prefix], and
// delete it with [Fleet.ErasePrefix]. End the prefix with a separator, because the rest of the id follows it
// directly.
//
// [Once] keys and [For] subjects are scoped to the prefix, so two tenants can use the same ones.
//
// The ids that are generated for a job, handler or workflow step inherit its prefix, at any depth. That covers all forms
// of Enqueue, [EnqueueTo] and spawned children. To override the prefix, pass another Under. A child with an explicit id
// keeps that id, but still passes the prefix on. Work that was not enqueued with Under passes on its own id up to the last
// slash among the first 256 bytes, so the handler of "acme/17" enqueues under "acme/".
//
// An inherited prefix does not change the scope of a Once key, or an id from For. The exception is EnqueueTo with For, which
// uses a prefix that was given with Under.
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
	if !names.EndsWithSeparator(s.prefix) {
		f.process.WarnOfMistake(s.DefinitionID, s.ExecutionID,
			"fleet: the prefix of Under has no final separator, so limits and erasures may mix up tenants; end it with a separator such as /")
	}
}
