//go:build extra

package compat_test

import (
	"errors"
	"net/url"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

func expectMigrateHint(t *testing.T, what string, err error) {
	t.Helper()
	if !errors.Is(err, store.ErrSchema) || !strings.Contains(err.Error(), "quorate migrate") {
		t.Errorf("%s: %v", what, err)
	}
}

func TestRoleWithoutDDLRights(t *testing.T) {
	t.Parallel()
	t.Run("missing tables", func(t *testing.T) {
		roles := compat.NewRoles(t)
		app := roles.App.Open(t)
		for _, c := range components {
			expectMigrateHint(t, c.name, c.open(t.Context(), app))
		}
		must(store.New(t.Context(), roles.Owner.Open(t)))(t)
		f := roles.App.Fleet(t)
		fleet.Define[journal](f, "order")
		expectMigrateHint(t, "Run", f.Run(t.Context()))
	})
	t.Run("old tables", func(t *testing.T) {
		roles, f := compat.NewRoles(t), firstFixture(t, compat.Postgres)
		f.RestoreInto(t, roles.Owner)
		app := roles.App.Open(t)
		for _, c := range components {
			expectMigrateHint(t, c.name, c.open(t.Context(), app))
		}
		check(t, store.Migrate(t.Context(), roles.Owner.Open(t)))
		useExecutions(t, app)
		useWorkspaces(t, app, f)
		useCoordination(t, app, f)

		// A table that may not be read is not a missing one.
		roles.Owner.Script(t, "REVOKE ALL ON quorate_locks FROM "+must(url.Parse(roles.App.Address))(t).User.Username())
		if _, err := coordination.New(t.Context(), app); !errors.Is(err, engine.ErrUnauthorized) || !strings.Contains(err.Error(), "quorate_locks") {
			t.Errorf("without a grant: %v", err)
		}
		_, err := coordination.LookAtSlots(t.Context(), app, "")
		testkit.WantErr(t, err, engine.ErrUnauthorized)
	})
	t.Run("fleet", func(t *testing.T) {
		roles := compat.NewRoles(t)
		compat.Fixture{SQL: compat.Recorded(t, "fleet.postgres.sql")["17c8888"]}.RestoreInto(t, roles.Owner)
		check(t, store.Migrate(t.Context(), roles.Owner.Open(t)))
		finishFleet(t, roles.App)
	})
}
