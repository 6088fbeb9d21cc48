package bounds

import (
	"regexp"
	"strings"
	"sync"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// work is what a statement did, in rows.
type work struct{ read, written int }

// pagesPerRow is what finding one row costs in an index. It turns pages into rows where a statement
// goes through an index without looking at rows, as count(*) may.
const pagesPerRow = 3

// use is a statement in a scene.
type use struct{ statement, scene string }

// peak is the most work of a use, for each row that the statement binds.
type peak struct {
	work
	times int
	sql   string // of the one that read most
}

// record gathers the work of statements.
type record struct {
	mu    sync.Mutex
	scene string // empty while the test prepares
	peaks map[use]peak
	read  int // rows, by all
}

func newRecord() *record { return &record{peaks: make(map[use]peak)} }

func (r *record) begin(scene string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.scene = scene
}

func (r *record) add(st engine.Statement, w work) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.scene == "" || st.Name == ownStatement {
		return
	}
	r.read += w.read
	u, rows := use{identify(st), r.scene}, max(1, st.Rows)
	p := r.peaks[u]
	if read := (w.read + rows - 1) / rows; read >= p.read {
		p.read, p.sql = read, st.SQL
	}
	p.written = max(p.written, (w.written+rows-1)/rows)
	p.times++
	r.peaks[u] = p
}

func (r *record) total() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.read
}

// all must not be called while statements run.
func (r *record) all() map[use]peak { return r.peaks }

// ownStatement names the statements of the test itself, and ownDDL begins those that have no name.
const (
	ownStatement = "bounds"
	ownDDL       = "/* bounds */ "
)

var (
	writtenTable = regexp.MustCompile(`\b(INSERT|UPDATE|DELETE)(?: INTO| FROM)? (\w+)`)
	readTable    = regexp.MustCompile(`\b(?:FROM|JOIN) (?:LATERAL \(SELECT \S+ FROM )?(\w{2,})`) // lists of values have one letter
)

// identify returns a statement's name, or else what it does to which table, as in "UPDATE quorate_locks".
func identify(st engine.Statement) string {
	if st.Name == appsql.NextName || st.Name == appsql.OwnName {
		return appsql.Name
	}
	if st.Name != "" {
		return st.Name
	}
	if m := writtenTable.FindStringSubmatch(st.SQL); m != nil {
		return m[1] + " " + m[2]
	}
	if m := readTable.FindStringSubmatch(st.SQL); m != nil {
		return "SELECT " + m[1]
	}
	verb, _, _ := strings.Cut(st.SQL, " ")
	return verb
}
