package record

import (
	"strings"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Work that was enqueued under a prefix stores it, since the prefix is also the scope of subjects and keys. Releases up
// to 0.6 did not write the prefix, releases up to 0.13 did not write its origin, and 0.14 did not mark a sender's tenant.

const (
	prefixKey = inboxrow.PrefixKey
	originKey = "quorate_prefix_origin"
	senderKey = "quorate_prefix_of_sender"
)

// Tenant is the prefix of fleet.Under, as a start and its execution store it. It is zero for work without one.
type Tenant struct {
	Prefix string
	// Origin is empty if release 0.13 or earlier has stored the work. Its earlier attempts may have used keys and subjects
	// outside the tenant, so its later ones must do the same.
	Origin Origin
	// IsOfSender is true if the tenant has passed through an id that the program chose. Another sender could have started
	// the same work without it, so it is no scope for keys and subjects.
	IsOfSender bool
}

// Origin is how work came by its prefix.
type Origin string

// The values of Origin.
const (
	Named     Origin = "named" // by the program, with Under or in the id
	Inherited Origin = "inherited"
)

// ForNewID returns the tenant of the work that t's work starts at an id which Quorate makes.
func (t Tenant) ForNewID() Tenant {
	if t.Origin == "" {
		return Tenant{}
	}
	t.Origin = Inherited
	return t
}

// ForChosenID returns the tenant of the work that t's work starts at an id of the program's. An id outside the prefix may be
// shared, or be another tenant's.
func (t Tenant) ForChosenID(id string) Tenant {
	if t.Origin == "" || !strings.HasPrefix(id, t.Prefix) {
		return Tenant{}
	}
	return Tenant{Prefix: t.Prefix, Origin: Named, IsOfSender: true}
}

// ForChosenChild returns the tenant of a child that t's work spawns at an id of the program's.
func (t Tenant) ForChosenChild() Tenant {
	t.IsOfSender = t.Origin != ""
	return t
}

func (t Tenant) putInto(o *store.Object) {
	if t.Prefix == "" {
		return
	}
	_ = o.Set(prefixKey, t.Prefix) // its sender has checked the text
	if t.Origin != "" {
		_ = o.Set(originKey, t.Origin)
	}
	if t.IsOfSender {
		_ = o.Set(senderKey, true)
	}
}

func tenantIn(o store.Object) Tenant {
	prefix := get[string](o, prefixKey)
	if prefix == "" {
		return Tenant{}
	}
	return Tenant{Prefix: prefix, Origin: get[Origin](o, originKey), IsOfSender: o.Has(senderKey)}
}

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

// SetTenant gives an event a tenant, if it is a start.
func SetTenant(e *store.Event, t Tenant) {
	if e.Kind == StartKind {
		t.putInto(&e.Meta)
	}
}

// PrefixIn returns the prefix of a start, or "".
func PrefixIn(start *store.Event) string { return get[string](start.Meta, prefixKey) }

// PrefixOf returns the prefix that an execution passes on, or "".
func PrefixOf(x *store.Execution) string { return get[string](x.History, prefixKey) }

// TenantOf returns the tenant of an execution.
func TenantOf(x *store.Execution) Tenant { return tenantIn(x.History) }

// KeepTenant gives an execution a tenant, unless it has one.
func KeepTenant(x *store.Execution, t Tenant) {
	if t.Prefix != "" && PrefixOf(x) == "" {
		t.putInto(&x.History)
	}
}
