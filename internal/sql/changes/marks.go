package changes

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store/engine"
)

// markLife is how long a process writes to one mark. It is a variable for the tests.
var markLife = time.Hour

// marker writes one process's marks for one definition. The zero value begins a new mark.
type marker struct {
	mark
	high int64
}

// next returns the marker after its next write, and the statement of that write. The statement changes a row only if the
// database still has the history that the pages were read from.
func (m marker) next(d engine.Dialect, now time.Time, pages []*page) (marker, engine.Statement) {
	sql, first := &dialects[d], pages[0]
	if m.Token == "" || now.Sub(ids.TimeOf(m.Token)) > markLife {
		m = marker{mark: mark{Token: ids.OrderedAt(now)}}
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
	write := `UPDATE quorate_marks SET writes=?4,high=` + sql.high + ` WHERE definition_id=?1 AND token=?3 AND writes=?4-1 AND ` + condition
	if m.Writes == 1 {
		// A process of 0.14 that trims by this mark must keep the newest change, because it puts no row in its place.
		args = append(args, engine.Int(min(first.next.low(), first.next.Seq)))
		write = fmt.Sprintf(`INSERT INTO quorate_marks(definition_id,token,writes,high,low) SELECT ?1,?3,?4,%s,?%d WHERE %s`+
			` ON CONFLICT(definition_id,token) DO NOTHING`, sql.high, len(args), condition)
	}
	return m, engine.Statement{Name: "watch mark", SQL: write, Args: args}
}
