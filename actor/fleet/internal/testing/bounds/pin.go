package bounds

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

// The pin is a file for each dialect with the text of each statement that the scenes send, so that SQL is read and
// reviewed as SQL. A text that only a race brings about must also be sent for certain: see scenes_rare.go.

const (
	pinCommand = "go test -tags extra ./actor/fleet/cli -run TestBounds -update"

	pinHead = "-- Quorate's statements on %s: first the schema, then the others by name. A list of rows or parameters is shown with one.\n" +
		"-- Do not edit. `" + pinCommand + "` writes this file."
)

// text is a statement without its arguments. Those of the schema have no name.
type text struct{ name, sql string }

// texts gathers what one engine is sent.
type texts struct {
	dialect engine.Dialect

	mu   sync.Mutex
	sent map[text]bool
}

func (ts *texts) add(stmts ...engine.Statement) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	for _, st := range stmts {
		if st.Name != ownStatement && !slices.Contains(ofApplication, st.SQL) {
			ts.sent[text{identify(st), st.SQL}] = true
		}
	}
}

// The scenes send these as an application would.
const (
	applicationWrite = `DELETE FROM outbox WHERE seq=0`
	applicationJob   = `SELECT state,input,result,error FROM quorate_jobs WHERE id=?`
)

var ofApplication = []string{applicationWrite, applicationJob}

func (ts *texts) define(ddl []string) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	for _, sql := range ddl {
		if !strings.HasPrefix(sql, ownDDL) {
			ts.sent[text{sql: sql}] = true
		}
	}
}

// noting returns an engine that notes its statements.
func noting(eng engine.Engine) (engine.Engine, *texts) {
	ts := &texts{dialect: eng.Traits().Dialect, sent: make(map[text]bool)}
	around := func(ctx context.Context, stmts []engine.Statement, next request) ([]engine.Result, error) {
		ts.add(stmts...)
		return next(ctx, stmts)
	}
	defined := func(_ context.Context, ddl []string) error { ts.define(ddl); return nil }
	return &wrapped{defining{eng.(engine.Transactor), defined}, around, directly}, ts
}

// What differs from run to run: the name of a test's schema, and the share of a request that a value may take on rqlite.
var (
	testSchema = regexp.MustCompile(`\bquorate_test_\w+`)
	share      = regexp.MustCompile(`(octet_length\([\w.]+\)(?:<=|>))\d+`)
)

// shown returns the texts as the pin has them.
func (ts *texts) shown() map[text]bool {
	shown := make(map[text]bool)
	for t := range ts.sent {
		sql := parse(testSchema.ReplaceAllString(t.sql, "quorate"), ts.dialect)
		if t.name != "" {
			sql = parse(share.ReplaceAllString(sql.String(), "$1…"), ts.dialect).shortened()
		}
		shown[text{t.name, strings.Join(sql.lines(""), "\n")}] = true
	}
	return shown
}

// An entry of a file is a title and a statement.
const (
	betweenEntries = "\n\n-- "
	schemaTitle    = "schema"
)

// entriesOf returns those for what some engines were sent.
func entriesOf(engines []string, byEngine map[string]*texts) (entries []string) {
	sentTo := make(map[text][]string)
	for _, name := range engines {
		for t := range byEngine[name].shown() {
			sentTo[t] = append(sentTo[t], name)
		}
	}
	for t, to := range sentTo {
		title := cmp.Or(t.name, schemaTitle)
		if len(to) < len(engines) {
			title += " (" + strings.Join(to, ", ") + ")"
		}
		entries = append(entries, title+"\n"+t.sql+";")
	}
	return entries
}

// pin is the file of a dialect.
type pin struct {
	file    string
	engines []string
}

var pins = map[string]pin{
	onSQLite:   {"sqlite.sql", []string{onSQLite, onRqlite}},
	onPostgres: {"postgres.sql", []string{onPostgres}},
}

func (p pin) path() string {
	return filepath.Join(repository, "actor/fleet/internal/testing/bounds/testdata", p.file)
}

func (p pin) write(entries []string) error {
	place := func(entry string) string {
		if strings.HasPrefix(entry, schemaTitle) {
			return "0" + entry
		}
		return "1" + entry
	}
	slices.SortFunc(entries, func(a, b string) int { return cmp.Compare(place(a), place(b)) })
	head := fmt.Sprintf(pinHead, strings.Join(p.engines, " and "))
	return os.WriteFile(p.path(), []byte(head+betweenEntries+strings.Join(entries, betweenEntries)+"\n"), 0o644)
}

// check compares the file with the entries of a play, or with update writes it. play returns nil if it was cut short.
// A difference counts only if a second play has it too, since goroutines may meet in a way that nobody has foreseen.
func (p pin) check(t *testing.T, update bool, play func() []string) {
	file, err := os.ReadFile(p.path())
	if err != nil && !update {
		t.Fatal(err)
	}
	pinned := strings.Split(strings.TrimSpace(string(file)), betweenEntries)[1:]
	first := play()
	if first == nil {
		return
	}
	added, gone := without(first, pinned), without(pinned, first)
	if len(added)+len(gone) > 0 {
		second := play()
		if second == nil {
			return
		}
		if byChance := slices.Concat(without(first, second), without(second, first)); len(byChance) > 0 {
			t.Logf("only one of two plays has sent these, so scenes_rare.go should:%s", listed(byChance))
			added, gone = without(added, byChance), without(gone, byChance)
		}
	}
	if update {
		if err := p.write(append(without(pinned, gone), added...)); err != nil {
			t.Error(err)
		}
	} else if len(added)+len(gone) > 0 {
		t.Errorf("the statements differ from %s. If they should, run `%s`.\n\nNew:%s\n\nNo longer sent:%s", p.file, pinCommand, listed(added), listed(gone))
	}
}

func without(entries, others []string) []string {
	return slices.DeleteFunc(slices.Clone(entries), func(entry string) bool { return slices.Contains(others, entry) })
}

func listed(entries []string) string {
	return strings.Join(append([]string{""}, entries...), betweenEntries)
}
