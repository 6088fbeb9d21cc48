package runlog

import "testing"

func TestErrorTypesKeepTheirStoredPackage(t *testing.T) {
	const module = "github.com/quorate/quorate/"
	for pkg, want := range map[string]string{
		module + "actor/fleet/internal/rules/fault": module + "actor/fleet/internal/fault",
		module + "internal/base/cron":               module + "internal/cron",
		module + "store/engine":                     module + "store/engine",
		"example.com/shop/internal/pay/card":        "example.com/shop/internal/pay/card",
	} {
		if got := storedPath(pkg); got != want {
			t.Errorf("%s is stored as %s, want %s", pkg, got, want)
		}
	}
}
