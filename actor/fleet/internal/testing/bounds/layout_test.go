//go:build extra

package bounds

import (
	"strings"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestListsAreShownWithOneItem(t *testing.T) {
	for sql, want := range map[string]string{
		`INSERT INTO t VALUES (?,1),(?,1),(?,1) RETURNING a`:    `INSERT INTO t VALUES (?,1) RETURNING a`,
		`SELECT 1 WHERE id IN (substr(?3,2),substr(?4,2))`:      `SELECT 1 WHERE id IN (substr(?,2))`,
		`SELECT 1 WHERE i.seq IN (17,18) AND due IN (1,2)`:      `SELECT 1 WHERE i.seq IN (…) AND due IN (1,2)`,
		`SELECT 1 WHERE a IN (?1,?3) AND b IN ('?','?,?')`:      `SELECT 1 WHERE a IN (?1,?3) AND b IN ('?','?,?')`,
		`INSERT INTO t VALUES (?,?,?),(?,?,0) ON CONFLICT(a,a)`: `INSERT INTO t VALUES (?,?,?),(?,?,0) ON CONFLICT(a,a)`,
	} {
		if got := parse(sql, engine.SQLite).shortened().String(); got != want {
			t.Errorf("%s is shown as %s, want %s", sql, got, want)
		}
	}
}

func TestLayoutChangesOnlyWhiteSpace(t *testing.T) {
	condition := strings.Repeat(`a.b=CASE WHEN c>?1 THEN 'x,(y' ELSE (SELECT max(d) FROM e) END AND `, 5) + `true`
	sql := `SELECT a,b FROM (SELECT * FROM t WHERE ` + condition + `) q CROSS JOIN u WHERE ` + condition + ` ORDER BY 1`
	lines := parse(sql, engine.SQLite).lines("")
	for _, line := range lines {
		if len(line) > lineWidth {
			t.Errorf("a line is too long: %s", line)
		}
	}
	bare := func(s string) string { return strings.Join(strings.Fields(s), "") }
	if got := strings.Join(lines, "\n"); bare(got) != bare(sql) {
		t.Errorf("%s\nis laid out as\n%s", sql, got)
	}
}
