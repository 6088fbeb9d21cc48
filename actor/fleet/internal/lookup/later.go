package lookup

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/plan"
	"github.com/quorate/quorate/internal/query"
	"github.com/quorate/quorate/store/engine"
)

// laterPage is how many plain events of a definition one request goes through.
const laterPage = 1000

// Later returns the numbers of the execution's events that are due, without timers, and without plain ones up
// to after. Unless thorough is set it gives up after a page of the definition's events, and all is false.
func (q Events) Later(ctx context.Context, after int64, thorough bool) (seqs []int64, all bool, err error) {
	const own, pageEnd, timed = 0, 1, 2
	sql := `WITH page AS (SELECT seq,execution_id FROM quorate_inbox WHERE ` + plain + ` AND ` +
		plan.BehindInDefinition(q.Store.Traits().Dialect, "?2", "?3") + ` ORDER BY ` + byDefinition + ` LIMIT ?4)` +
		` SELECT seq,0 AS part FROM page WHERE execution_id=?1 UNION ALL SELECT max(seq),1 FROM page HAVING count(*)=?4` +
		` UNION ALL SELECT seq,2 FROM quorate_inbox WHERE execution_id=?1 AND ` + lasting +
		` AND definition_id=?2 AND parked+0=0 AND coalesce(name,'')='' AND due+0<=?5`
	for {
		rows, err := query.Rows(ctx, q.Store, "later events", sql,
			engine.Text(q.ID), engine.Text(q.Definition), engine.Int(after), engine.Int(laterPage), engine.Int(time.Now().UnixMilli()))
		if err != nil {
			return nil, false, err
		}
		var parts [timed + 1][]int64
		for _, row := range rows {
			part, ok := row.At(1).Int()
			if !ok || part < own || part > timed {
				return nil, false, engine.ErrProtocol
			}
			parts[part] = append(parts[part], row.Int(0))
		}
		if seqs, all = append(seqs, parts[own]...), parts[pageEnd] == nil; all {
			seqs = append(seqs, parts[timed]...)
		}
		if all || !thorough {
			slices.Sort(seqs)
			return seqs, all, nil
		}
		after = parts[pageEnd][0]
	}
}
