package lookup

import (
	"context"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/internal/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// OfMany selects the events of some hundred executions of a definition.
type OfMany struct {
	Store      *store.Store
	Definition string
	IDs        []string
	// Failed keeps those that are parked, have failed and get another attempt, or hang.
	Failed bool
}

// Find returns them in order. It goes through the backlog of the definition once for each 5,000 that it finds.
func (q OfMany) Find(ctx context.Context) (refs []Ref, _ error) {
	args := []engine.Value{engine.Text(q.Definition), engine.Int(0)}
	places := make([]string, len(q.IDs))
	for i, id := range q.IDs {
		args = append(args, query.Bound(id))
		places[i] = "substr(?" + strconv.Itoa(len(args)) + ",2)"
	}
	wanted := ` AND seq+0>?2 AND execution_id IN (` + strings.Join(places, ",") + `)`
	if q.Failed {
		wanted += ` AND (parked+0=1 OR retry_at>0 AND (attempts>0 OR slot<0) OR ` + inboxrow.SQLHung + `)`
	}
	const from = `SELECT definition_id,execution_id,seq,parked FROM quorate_inbox WHERE `
	sql := selectRefs + `(` + from + plain + ` AND definition_id=?1 AND name IS NULL` + wanted +
		` UNION ALL ` + from + lasting + ` AND definition_id||''=?1` + wanted + `) q ORDER BY q.seq+0 LIMIT ` + strconv.Itoa(scanPage)
	for {
		rows, err := query.Rows(ctx, q.Store, "events of many", sql, args...)
		if err != nil {
			return nil, err
		}
		if refs = append(refs, refsIn(rows)...); len(rows) < scanPage {
			return refs, nil
		}
		args[1] = engine.Int(refs[len(refs)-1].Seq)
	}
}
