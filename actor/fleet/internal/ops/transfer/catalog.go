package transfer

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/store/engine"
)

// table is a table as a catalog describes it.
type table struct {
	name    string
	columns []column // those of the primary key first
	keys    int      // how many these are
	serial  bool     // a sequence numbers its rows
}

type column struct {
	name string
	kind engine.Kind // KindInt, KindFloat or KindText
}

var (
	// sharedTables are Quorate's, although their names do not say so.
	sharedTables = []string{"executions", "outbox", "processed_events", "timers", "spawns", "trace"}
	// localTables describe one database or one transaction, and are not copied. Without the tables of watches, the
	// positions of the source count as lost. The keys are built again: see keys.go.
	localTables = slices.Concat(declared.Watch.Component.Tables(), declared.Keys.Component.Tables(), declared.SortedKeys.Component.Tables(),
		[]string{"quorate_schema", "quorate_migrations", "quorate_lost", "quorate_forwarded", journalTable})
)

func (t table) holdsData() bool {
	return slices.Contains(sharedTables, t.name) || strings.HasPrefix(t.name, "quorate_") && !slices.Contains(localTables, t.name)
}

func (t table) has(name string) bool {
	return slices.ContainsFunc(t.columns, func(c column) bool { return c.name == name })
}

// scope is a condition on the tables of PostgreSQL's search path.
type scope string

const (
	visible scope = `n.nspname<>'pg_catalog'`
	// Until Quorate has made its own outbox, the search path may show an application's.
	inOwnSchema scope = `(n.nspname=current_schema() OR c.relname LIKE 'quorate%')`
)

const (
	catalogSQLite = `SELECT lower(m.name) AS tab,lower(p.name) AS col,lower(p.type) AS kind,p.pk AS pk,m.sql LIKE '%AUTOINCREMENT%' AS serial` +
		` FROM sqlite_master m LEFT JOIN pragma_table_info(CASE WHEN m.rootpage>0 THEN m.name END) p` + // an application's virtual table may need a module
		` WHERE m.type='table' AND substr(m.name,1,7)<>'sqlite_' ORDER BY p.pk=0,p.pk,p.name`
	// A column of type xid8 names a transaction of its own server.
	catalogPostgres = `SELECT c.relname::text AS tab,a.attname::text AS col,format_type(a.atttypid,NULL) AS kind,array_position(k.conkey,a.attnum) AS pk,` +
		`pg_get_serial_sequence(c.oid::regclass::text,a.attname) IS NOT NULL AS serial FROM pg_class c JOIN pg_namespace n ON n.oid=c.relnamespace` +
		` JOIN pg_attribute a ON a.attrelid=c.oid AND a.attnum>0 AND NOT a.attisdropped AND a.attgenerated='' AND a.atttypid<>'xid8'::regtype` +
		` LEFT JOIN pg_constraint k ON k.conrelid=c.oid AND k.contype='p'` +
		` WHERE c.relkind IN ('r','p') AND NOT c.relispartition AND pg_table_is_visible(c.oid) AND %s ORDER BY pk,a.attname`
)

// catalog returns the tables by name.
func (d database) catalog(ctx context.Context, in scope) (map[string]table, error) {
	sql := catalogSQLite
	if d.isPostgres() {
		sql = fmt.Sprintf(catalogPostgres, in)
	}
	rows, err := d.query(ctx, 5, sql)
	tables := make(map[string]table)
	for _, r := range rows {
		t := tables[r.text(0)]
		t.name, t.columns = r.text(0), append(t.columns, column{r.text(1), kindOf(r.text(2))})
		if r.int(3) > 0 {
			t.keys++
			t.serial = t.keys == 1 && r.int(4) != 0
		}
		tables[t.name] = t
	}
	return tables, err
}

func kindOf(sqlType string) engine.Kind {
	switch {
	case strings.Contains(sqlType, "int"):
		return engine.KindInt
	case sqlType == "real" || sqlType == "float" || strings.HasPrefix(sqlType, "double"):
		return engine.KindFloat
	}
	return engine.KindText
}

// state is what a target holds.
type state int

const (
	empty      state = iota // no row in any table of Quorate
	unfinished              // a copy has begun
	occupied
)

func (d database) state(ctx context.Context, in scope) (state, error) {
	tables, err := d.catalog(ctx, in)
	if _, ok := tables[journalTable]; ok || err != nil {
		return unfinished, err
	}
	for _, t := range tables {
		if t.holdsData() {
			if n, err := d.number(ctx, `SELECT 1 AS n FROM `+quote(t.name)+` LIMIT 1`); n > 0 || err != nil {
				return occupied, err
			}
		}
	}
	return empty, nil
}

// match returns the tables and columns that both sides have, as the target declares them, and names
// what else the source has.
func match(ctx context.Context, from, to database) (tables []table, leftOut []string, err error) {
	sources, err := from.catalog(ctx, visible)
	if err != nil {
		return nil, nil, err
	}
	targets, err := to.catalog(ctx, visible)
	if err != nil {
		return nil, nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		source, t := sources[name], targets[name]
		if !t.holdsData() {
			if !slices.Contains(localTables, name) {
				leftOut = append(leftOut, name)
			}
			continue
		}
		missing := func(c column) bool { return !source.has(c.name) }
		if t.keys == 0 || slices.ContainsFunc(t.columns[:t.keys], missing) {
			return nil, nil, fmt.Errorf("%w: %s has no primary key that both databases share", engine.ErrSchema, name)
		}
		t.columns = slices.DeleteFunc(t.columns, missing)
		for _, c := range source.columns {
			if !t.has(c.name) {
				leftOut = append(leftOut, name+"."+c.name)
			}
		}
		tables = append(tables, t)
	}
	return tables, leftOut, nil
}

// sameVersions refuses to copy the rows of one version of a component into the tables of another.
func sameVersions(ctx context.Context, from, to database) error {
	have, err := from.versions(ctx)
	if err != nil {
		return err
	}
	want, err := to.versions(ctx)
	if err != nil {
		return err
	}
	for _, set := range declared.All {
		delete(have, set.Component.Name)
	}
	for component, version := range have {
		if version != want[component] {
			return fmt.Errorf(`%w: the tables of %s have version %d in the source and %d in the target: run "quorate migrate" on the source, with this version of quorate or a newer one`,
				engine.ErrSchema, component, version, want[component])
		}
	}
	return nil
}

func (d database) versions(ctx context.Context) (map[string]int64, error) {
	tables, err := d.catalog(ctx, visible)
	if err != nil {
		return nil, err
	}
	versions := make(map[string]int64)
	for name, sql := range map[string]string{
		"quorate_schema":     `SELECT 'the store' AS component,version AS version FROM quorate_schema`,
		"quorate_migrations": `SELECT component AS component,max(version) AS version FROM quorate_migrations GROUP BY component`,
	} {
		if _, ok := tables[name]; !ok {
			continue
		}
		rows, err := d.query(ctx, 2, sql)
		if err != nil {
			return nil, err
		}
		for _, r := range rows {
			versions[r.text(0)] = r.int(1)
		}
	}
	return versions, nil
}
