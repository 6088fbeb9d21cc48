package tables

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Outlines returns the events with some numbers, the latest first, for a list that does not show their data. Of a large
// event it reads only the id, the kind and the time.
func (t Inbox) Outlines(ctx context.Context, seqs []int64, parked bool) ([]store.InboxEntry, error) {
	d := t.Store.Traits().Dialect
	object := "json_object"
	if d == engine.PostgreSQL {
		object = "json_build_object"
	}
	var members []string
	for _, name := range []string{"id", "kind", "created_time"} {
		members = append(members, `'`+name+`',`+facts.SQLText(d, "event", name))
	}
	outline := `CASE WHEN ` + sizeOf(d, "event") + `<2000 THEN event ELSE CAST(` + object + `(` + strings.Join(members, ",") + `) AS TEXT) END`
	columns := strings.Replace(inboxrow.SQLEntryColumns, `event AS event`, outline+` AS event`, 1)
	results, err := query.All(ctx, t.Store, engine.Statement{
		Name: "outlines of events",
		SQL:  withValues(`CAST(? AS BIGINT)`, len(seqs)) + ` SELECT parked AS parked,` + columns + ` FROM v` + lookUp(d, "quorate_inbox", "q", `q.seq=v.x`),
		Args: query.Args(engine.Int, seqs...),
		Rows: len(seqs),
	})
	if err != nil {
		return nil, err
	}
	entries, err := hidden.Of(t.Store).EntriesIn(&results[0])
	for i := range entries {
		entries[i].Parked = query.Row(results[0].Row(i)).Int(0) == 1
	}
	slices.SortFunc(entries, func(a, b store.InboxEntry) int { return cmp.Compare(b.Seq, a.Seq) })
	return slices.DeleteFunc(entries, func(e store.InboxEntry) bool { return e.Parked != parked }), err
}
