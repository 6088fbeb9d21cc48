package changes

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store/engine"
)

// These are variables for the tests.
var (
	// retention is how long a position can be resumed.
	retention = 7 * 24 * time.Hour
	// markLife is how long a process writes to one mark.
	markLife = time.Hour
)

// marker writes one process's marks for one definition. The zero value begins a new mark.
type marker struct {
	mark
	high       int64
	isTrimming bool // changes may be left to delete
}

// next returns the marker after its next write, and the statements of that write. The first one changes a row only if the
// database still has the history that the pages were read from, and the last one trims if isTrimming is set.
func (m marker) next(d engine.Dialect, now time.Time, pages []*page) (marker, []engine.Statement) {
	sql, first := &dialects[d], pages[0]
	if m.Token == "" || now.Sub(ids.TimeOf(m.Token)) > markLife {
		m = marker{mark: mark{Token: ids.OrderedAt(now)}, isTrimming: true}
	}
	m.Writes++
	for _, p := range pages {
		m.high = max(m.high, p.next.Seq)
	}
	definition := engine.Text(first.next.Definition)
	args := []engine.Value{definition, engine.Int(first.witness), engine.Text(m.Token), engine.Int(m.Writes), engine.Int(m.high)}
	condition := sql.sameHistory
	isChecked := map[mark]bool{{}: true}
	for _, p := range pages {
		if earlier := p.next.Mark; !isChecked[earlier] {
			isChecked[earlier] = true
			args = append(args, engine.Text(earlier.Token), engine.Int(earlier.Writes))
			condition += fmt.Sprintf(` AND (SELECT writes FROM quorate_marks WHERE definition_id=?1 AND token=?%d)>=?%d`, len(args)-1, len(args))
		}
	}
	// The count must go up by one, or a mark that a restore has taken back would prove its lost positions again.
	write := `UPDATE quorate_marks SET writes=?4,high=?5 WHERE definition_id=?1 AND token=?3 AND writes=?4-1 AND ` + condition
	if m.Writes == 1 {
		args = append(args, engine.Int(first.next.low()))
		write = fmt.Sprintf(`INSERT INTO quorate_marks(definition_id,token,writes,high,low) SELECT ?1,?3,?4,?5,?%d WHERE %s`+
			` ON CONFLICT(definition_id,token) DO NOTHING`, len(args), condition)
	}
	stmts := []engine.Statement{{Name: "watch mark", SQL: write, Args: args}}
	if m.isTrimming {
		stmts = append(stmts, sql.trim(definition, now)...)
	}
	return m, stmts
}

// trim returns the statements that delete the marks which nobody can need any more, and one page of such changes.
func (sql *statements) trim(definition engine.Value, now time.Time) []engine.Statement {
	const (
		oldMarks = ` FROM quorate_marks WHERE definition_id=?1 AND token<?2`
		horizon  = `(SELECT max(low)` + oldMarks + `)`
		trimmed  = `(SELECT trimmed FROM quorate_watched WHERE definition_id=?1)`
	)
	old := []engine.Value{definition, engine.Text(ids.OrderedAt(now.Add(-retention))[:12])}
	return []engine.Statement{
		{Name: "watch trim", Args: old, SQL: `UPDATE quorate_watched AS w SET trimmed=` + horizon + `,tx=` + sql.tx +
			` WHERE w.definition_id=?1 AND w.trimmed<` + horizon + ` AND ` + sql.isLive},
		{Name: "watch trim", Args: old, SQL: `DELETE` + oldMarks + ` AND high<` + trimmed},
		{Name: "watch trim", Args: []engine.Value{definition, engine.Int(2 * pageRows)}, SQL: sql.deleteBelow(trimmed)},
	}
}
