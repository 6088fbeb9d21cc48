package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/erasure"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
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
// The tenant passes to all that its work starts, at any depth, as if each call had the same Under. That covers all forms of
// Enqueue, [EnqueueTo] and children. Pass another Under to replace the tenant, or Under("") for work that belongs to none.
//
// Work at an id that you choose keeps that id. It has its sender's tenant if it is a child, or if the id begins with the
// prefix. Another sender could start the same work without a tenant. So wherever that work, or any work that inherits from it,
// enqueues with Once or For, name the scope with Under. Otherwise the call fails, and its error parks the job or run.
//
// Work without a tenant passes on its own id up to the last slash among the first 256 bytes, but only to generated ids.
// So the handler of "acme/17" enqueues under "acme/", while its Once keys and subjects have no prefix.
//
// Work that release 0.13 has stored, and its children, scope only the subjects of EnqueueTo to their tenant. Work that 0.14
// has sent to a chosen id uses its sender's tenant as the scope.
//
// The error matches [store.ErrInvalid] in these cases:
//
//   - The prefix is not empty, and the caller supplies the id, as with [Method.Send]. Use Enqueue with For instead.
//   - Under is missing where the scope of Once or For would depend on the sender.
//   - The prefix is not valid text.
//   - The prefix is so long that the id would exceed the maximum length (see [store.Limits]). A generated id needs 32
//     more bytes.
//   - The prefix is "periodic/", which is reserved for [Periodic].
func Under(prefix string) SendOption {
	return func(s *sending) {
		s.tenant = record.Tenant{Prefix: prefix, Origin: record.Named}
		if prefix == "" {
			return
		}
		if err := (erasure.Target{Text: prefix, Prefix: true}).Check(); err != nil {
			s.invalid = err
		}
		if prefix == record.PeriodicPrefix {
			s.invalid = &store.InvalidError{Field: "Under", Reason: "is the prefix of periodic jobs, which would be listed and erased with this tenant; choose another"}
		}
	}
}

// hasUnder reports whether an option has set the tenant, even to none.
func (s *sending) hasUnder() bool { return s.tenant != record.Tenant{} }

// addPrefix begins the id that Enqueue has made with the prefix that was given, or with the one that ctx passes on.
func (f *Fleet) addPrefix(ctx context.Context, s *sending) {
	if call := invoke.CallOf(ctx); call != nil && !s.hasUnder() {
		s.tenant = call.Tenant.ForNewID()
		if s.tenant.Prefix == "" && s.subject == "" {
			_, id := call.Execution()
			s.ExecutionID = record.PrefixOfGenerated(id, call.Tenant.Prefix) + s.ExecutionID
		}
	}
	if s.tenant.Prefix != "" {
		s.ExecutionID = s.tenant.Prefix + s.ExecutionID
		record.SetTenant(&s.Event, s.tenant)
		f.warnOfOpenPrefix(s)
	}
}

var errScopeOfSender = &store.InvalidError{
	Field:  "Once or For",
	Reason: `would have a scope that depends on who has started the work at a chosen id; add Under with the tenant's prefix, or Under("") for none`,
}

// checkScope refuses a key or subject whose scope another sender of the calling work would not have passed on.
func (s *sending) checkScope() error {
	isScoped := s.once != "" || s.subject != ""
	if isScoped && s.tenant.IsOfSender {
		return fault.BadValue(errScopeOfSender)
	}
	return nil
}

// useGivenID refuses the options that do not go with an id of the caller's, and passes on the tenant of ctx.
func (s *sending) useGivenID(ctx context.Context) error {
	if s.tenant.Prefix != "" {
		return &store.InvalidError{Field: "Under", Reason: "is for Enqueue, which makes the id; begin your own id with the prefix instead, or use Enqueue with For"}
	}
	if s.subject != "" {
		return &store.InvalidError{Field: "For", Reason: "is for Enqueue, which derives the id from the subject; use Enqueue, or leave it out and get the id from IDFor"}
	}
	if call := invoke.CallOf(ctx); call != nil && !s.hasUnder() {
		record.SetTenant(&s.Event, call.Tenant.ForChosenID(s.ExecutionID))
	}
	return nil
}

// warnOfOpenPrefix reports a prefix that runs into the digits behind it. The jobs of "customer/7" would pass for those of
// "customer/70".
func (f *Fleet) warnOfOpenPrefix(s *sending) {
	if !names.EndsWithSeparator(s.tenant.Prefix) {
		f.process.WarnOfMistake(s.DefinitionID, s.ExecutionID,
			"fleet: the prefix of Under has no final separator, so limits and erasures may mix up tenants; end it with a separator such as /")
	}
}
