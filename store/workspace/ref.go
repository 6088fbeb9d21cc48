package workspace

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/store/engine"
)

// Ref identifies a workspace, which is the unit of isolation, ordering and locking. It can be used
// as a map key. Different tenants may use the same workspace id.
//
// A workspace is created implicitly by its first write. [Store.Workspaces] lists it once it has an
// event.
type Ref struct {
	// Tenant is the namespace to which the workspace belongs. It is not included in events.
	Tenant string
	// Workspace is the id within the tenant.
	Workspace string
}

// String returns the tenant and the workspace id, each in quotes.
func (r Ref) String() string { return fmt.Sprintf("%q of tenant %q", r.Workspace, r.Tenant) }

func (r Ref) check() error {
	return cmp.Or(checkName("Ref.Tenant", r.Tenant), checkName("Ref.Workspace", r.Workspace))
}

// digest stands for the workspace in rows that must not have its name. No lease has the empty key.
func (r Ref) digest() string { return LeaseName(r, "") }

func (r Ref) compare(other Ref) int {
	return cmp.Or(strings.Compare(r.Tenant, other.Tenant), strings.Compare(r.Workspace, other.Workspace))
}

// These limits apply to the input of each call.
const (
	// MaxName is the maximum size of an id or name, in bytes. It allows four names to fit in one
	// PostgreSQL index entry.
	MaxName = 512
	// MaxDocument is the largest size of an event or document, in bytes.
	MaxDocument = 16 << 20
	// MaxEntries is the largest number of entries in one append outside a transaction.
	MaxEntries = 4096
)

func checkName(field, s string) error { return names.Check(field, s, MaxName) }

// checkStoredName is checkName for reads. Migrated names may have 1,024 bytes, and the kind of
// a rule's states a prefix as well.
func checkStoredName(field, s string) error { return names.Check(field, s, 1024+len("rules:state:")) }

func (r Ref) checkStored() error {
	return cmp.Or(checkStoredName("Ref.Tenant", r.Tenant), checkStoredName("Ref.Workspace", r.Workspace))
}

// checkDocument checks JSON that is stored as it is.
func checkDocument(field string, doc []byte) error {
	switch {
	case len(doc) > MaxDocument:
		return &engine.InvalidError{Field: field, Reason: fmt.Sprintf("is %d bytes, above the limit of %d", len(doc), MaxDocument), TooLarge: true}
	case !utf8.Valid(doc):
		return invalid(field, "is not valid UTF-8")
	case !json.Valid(doc):
		return invalid(field, "is not valid JSON")
	}
	return nil
}
