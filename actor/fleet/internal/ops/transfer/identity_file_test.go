//go:build extra

package transfer

import (
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// No process follows an address to a file, so a copy in a file must not pass for the cluster's store.
func TestACopyInAFileLacksTheStoresIdentity(t *testing.T) {
	source, target := newEngine(t, compat.Rqlite), newEngine(t, compat.SQLite)
	must(t, store.Migrate(t.Context(), source))
	locks, err := coordination.New(t.Context(), source)
	must(t, err)
	must(t, locks.Close(t.Context()))
	_, err = run(t, source, target)
	must(t, err)
	const names = `SELECT component FROM quorate_migrations WHERE version=0`
	if copied, original := compat.Texts(t, target, names), compat.Texts(t, source, names); len(original) != 1 || len(copied) != 0 {
		t.Errorf("the copy has %q, the source %q", copied, original)
	}
}
