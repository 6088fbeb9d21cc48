package tables

import (
	"context"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Checkpoint is fleet.CheckpointSummary.
type Checkpoint = struct {
	Seq      int64
	Name     string
	Progress bool
	StoredAt time.Time
	Size     int
	Preview  string
}

// Checkpoints returns up to 20 of those that an execution's events have, and counts the others.
func Checkpoints[C ~Checkpoint](ctx context.Context, s *store.Store, waiting []store.InboxEntry) (found []C, more int, _ error) {
	if len(waiting) == 0 {
		return nil, 0, nil
	}
	seqs := make([]string, len(waiting))
	for i := range waiting {
		seqs[i] = strconv.FormatInt(waiting[i].Seq, 10)
	}
	rows, err := query.Rows(ctx, s, "inspect checkpoints",
		`SELECT i.seq AS seq,c.name AS name,c.revision AS revision,c.stored_at AS at,c.bytes AS bytes,substr(c.data,1,200) AS preview,count(*) OVER () AS total`+
			` FROM quorate_inbox i JOIN quorate_checkpoints c ON c.execution_id=? AND c.scope=i.checkpoints`+
			` WHERE i.checkpoints>0 AND i.seq IN (`+strings.Join(seqs, ",")+`) AND c.name NOT LIKE '`+record.SavedRequestsPrefix+`%' ORDER BY c.revision=0,c.stored_at DESC,c.name LIMIT 20`,
		engine.Text(waiting[0].ExecutionID))
	for _, row := range rows {
		c := Checkpoint{Seq: row.Int(0), Name: row.Text(1), Progress: row.Int(2) > 0, StoredAt: time.UnixMicro(row.Int(3)).UTC(), Size: int(row.Int(4)), Preview: row.Text(5)}
		found, more = append(found, C(c)), int(row.Int(6))-len(rows)
	}
	return found, more, err
}
