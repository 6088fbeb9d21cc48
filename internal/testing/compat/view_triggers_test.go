//go:build extra

package compat_test

import (
	"slices"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestAnApplicationsTriggerOnAViewIsKept(t *testing.T) {
	t.Parallel()
	const trigger = `CREATE TRIGGER "app's ""guard""" INSTEAD OF DELETE ON Quorate_Jobs BEGIN SELECT 1; SELECT 2; END`
	compat.EachEngine(t, func(t *testing.T, name string) {
		if name == compat.Postgres {
			t.Skip("PostgreSQL replaces a view without dropping it")
		}
		withTrigger := func(release string) engine.Engine {
			eng := restore(t, libraryFixture(t, release, name)).Open(t)
			check(t, eng.Define(t.Context(), []string{trigger}))
			return eng
		}
		wantTrigger := func(when string, eng engine.Engine) {
			t.Helper()
			got := compat.Texts(t, eng, `SELECT sql FROM sqlite_master WHERE name LIKE 'app%guard%'`)
			if !slices.Equal(got, []string{trigger}) {
				t.Errorf("after %s the application's triggers are %q", when, got)
			}
		}
		for _, release := range []string{release06, release05} {
			eng := withTrigger(release)
			check(t, must(store.New(t.Context(), unhurried{eng}))(t).Close())
			wantTrigger("opening "+release, eng)
			expectUpToDate(t, eng)
		}

		eng := quickDatabase(t, name).Open(t)
		check(t, store.Migrate(t.Context(), eng))
		check(t, eng.Define(t.Context(), []string{trigger}))
		check(t, store.MigrateDown(t.Context(), eng))
		wantTrigger("a step down", eng)
	})
}
