//go:build extra

package compat_test

import (
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// The newest release sees no half of a transaction, loses no update to one, and starts beside their receipts.
func TestCompatNewestReleaseRunsBesideTransactions(t *testing.T) {
	testkit.LongOnly(t)
	newest, current := buildWithBoth(t, "bank")
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		old, upgraded := start(t, newest, db, "open"), start(t, current, db, "open")
		upgraded.ask("transfer")
		expect(t, "totals and audits", "[0] 100", old.ask("audit 100"))
		old.kill()
		expect(t, "after a restart", "[0] 120", start(t, newest, db, "open").ask("audit 20"))
		expect(t, "transfers", "true", upgraded.ask("stop"))
	})
}

func TestCompatNewestReleasePreservesAnExpiry(t *testing.T) {
	testkit.LongOnly(t)
	newest, current := buildWithBoth(t, "bank")
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		old, upgraded := start(t, newest, db, "open"), start(t, current, db, "open")
		expect(t, "an account that has expired", "true", upgraded.ask("open -1"))
		expect(t, "another under its id", "true", upgraded.ask("open 5"))
		expect(t, "audits", "1", old.ask("edit"))
		expect(t, "hours left", "5", upgraded.ask("expiry"))
		expect(t, "a third under its id", "false", upgraded.ask("open 5"))
	})
}

func TestCompatAWatcherSeesTheNewestRelease(t *testing.T) {
	testkit.LongOnly(t)
	newest, current := buildWithBoth(t, "bank")
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		old, upgraded := start(t, newest, db, "open"), start(t, current, db, "open")
		old.ask("audit 2")
		expect(t, "accounts and audits", "2 2", upgraded.ask("watch"))
		old.ask("audit 8")
		expect(t, "after updates and creations", "4 10", upgraded.ask("watch"))
		old.kill()
		expect(t, "a deletion after a restart", "true", start(t, newest, db, "open").ask("delete"))
		expect(t, "after the deletion", "3 7", upgraded.ask("watch"))
	})
}
