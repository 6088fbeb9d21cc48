package bounds

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// bound is the most work that a statement may do, for each row that it binds.
type bound struct {
	// statement is what identify calls it.
	statement     string
	read, written int
	// by says what bounds it.
	by string
	// scene limits the bound to one scene, in which it takes the place of the statement's general one.
	scene string
	// on lists the engines that have to see it, if not all do.
	on string
}

// The engines.
const (
	onSQLite   = "sqlite"
	onRqlite   = "rqlite"
	onPostgres = "postgres"
)

func (b bound) in(scene string) bound        { b.scene = scene; return b }
func (b bound) only(engines ...string) bound { b.on = strings.Join(engines, " "); return b }

// rare is for a statement that no scene can count on, such as one that a race brings about.
func (b bound) rare() bound { return b.only("none") }

// judge compares the work on an engine with the bounds. If all scenes were played, each of these must
// have been used.
func judge(bounds []bound, engine string, peaks map[use]peak, played bool) (problems []string) {
	used := make(map[bound]bool)
	for _, u := range sorted(peaks) {
		p := peaks[u]
		i := slices.IndexFunc(bounds, func(b bound) bool { return b.statement == u.statement && b.scene == u.scene })
		if i < 0 {
			i = slices.IndexFunc(bounds, func(b bound) bool { return b.statement == u.statement && b.scene == "" })
		}
		did := fmt.Sprintf("%q in scene %q read %d rows and wrote %d", u.statement, u.scene, p.read, p.written)
		if i < 0 {
			problems = append(problems, fmt.Sprintf("%s, and has no bound in actor/fleet/internal/testing/bounds/table.go:\n%s", did, p.sql))
			continue
		}
		b := bounds[i]
		used[b] = true
		if p.read > b.read || p.written > b.written {
			problems = append(problems, fmt.Sprintf("%s, but its bound is %d and %d (%s):\n%s", did, b.read, b.written, b.by, p.sql))
		}
	}
	for _, b := range bounds {
		onThisEngine := b.on == "" || slices.Contains(strings.Fields(b.on), engine)
		if played && !used[b] && onThisEngine {
			problems = append(problems, fmt.Sprintf("%q has a bound, but was not seen in scene %q: add a scene that sends it, or remove the bound", b.statement, cmp.Or(b.scene, "any")))
		}
	}
	return problems
}

func sorted(peaks map[use]peak) []use {
	return slices.SortedFunc(maps.Keys(peaks), func(a, b use) int {
		return cmp.Or(cmp.Compare(a.statement, b.statement), cmp.Compare(a.scene, b.scene))
	})
}

// summary has a line for each use.
func summary(peaks map[use]peak) string {
	var b strings.Builder
	for _, u := range sorted(peaks) {
		fmt.Fprintf(&b, "%-36s%-28s%7d read%7d written%7d times\n", u.statement, u.scene, peaks[u].read, peaks[u].written, peaks[u].times)
	}
	return b.String()
}
