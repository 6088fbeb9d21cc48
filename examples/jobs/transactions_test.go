//go:build extra

package main

import (
	"path/filepath"
	"testing"

	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store/sqlite"
)

func TestSignUpAndCredit(t *testing.T) {
	path := filepath.Join(t.TempDir(), "app.db")
	fleettest.RunOn(t, sqlite.File(path), func(t *testing.T, f *fleettest.Fleet) {
		db, err := openUsers(t.Context(), path)
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		defineWallets(f.Fleet)
		for i := range 2 {
			if err := signUp(t.Context(), db, f.Fleet, "ada"); (err == nil) != (i == 0) {
				t.Fatalf("sign-up %d: %v", i+1, err)
			}
			f.Wait()
		}
		f.Send("wallet", "ada", "credit", credit{10})
		f.Send("wallet", "ada", "credit", credit{-1000})
		if w := f.Waiting("ada"); len(w) != 1 || w[0].Attempts == 0 {
			t.Errorf("the overdraft has not failed: %v", w)
		}
		var cents int
		if err := db.QueryRow("SELECT cents FROM users").Scan(&cents); err != nil || cents != 510 {
			t.Errorf("%d cents: %v", cents, err)
		}
	})
}
