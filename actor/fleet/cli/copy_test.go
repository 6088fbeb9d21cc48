//go:build extra

package cli

import (
	"path/filepath"
	"testing"
)

func TestCopy(t *testing.T) {
	o, target := sqliteOperator(t), filepath.Join(t.TempDir(), "copy.db")
	o.fail("t", "a", "boom")
	o.expect(exitMissing, "there is no database", "copy", o.db+".typo", target)
	o.expect(exitUsage, "not both", "-db", o.db, "copy", o.db, target)
	if exists(target) {
		t.Error("a refused copy has made its target")
	}
	o.expect(0, "complete and verified", "copy", target)
	o.objects(1, `"Written":0`, "copy", o.db, target)
	o.objects(1, "boom", "parked", "-db", target)
	o.fail("t", "b", "boom")
	o.expect(exitFailed, "the target holds other data", "copy", target)
}
