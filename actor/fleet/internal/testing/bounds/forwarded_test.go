//go:build extra

package bounds_test

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/testing/bounds"
	"github.com/quorate/quorate/internal/sql/forwarded"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestReceiptsAreBounded(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	full := append(forwarded.NewReceipt(), testkit.Statement(
		`WITH RECURSIVE g(i) AS (SELECT 2 UNION ALL SELECT i+1 FROM g WHERE i<?) INSERT INTO quorate_forwarded(token) SELECT i FROM g`, forwarded.KeptReceipts))
	bounds.Check(t, full, forwarded.NewReceipt())
}
