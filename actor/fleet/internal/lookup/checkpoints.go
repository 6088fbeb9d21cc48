package lookup

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// checkpoint is fleet.CheckpointSummary.
type checkpoint = struct {
	Seq      int64
	Name     string
	Progress bool
	StoredAt time.Time
	Size     int
	Preview  string
}

// Checkpoints returns up to 20 of those that an execution's events have, and counts the others.
func Checkpoints[C ~checkpoint](ctx context.Context, s *store.Store, waiting []store.InboxEntry) (found []C, more int, _ error) {
	if len(waiting) == 0 {
		return nil, 0, nil
	}
	seqs := make([]string, len(waiting))
	for i := range waiting {
		seqs[i] = strconv.FormatInt(waiting[i].Seq, 10)
	}
	ctx, cancel := context.WithTimeout(ctx, s.TimeLimit())
	defer cancel()
	results, err := s.Engine().Query(ctx, engine.Linearizable, []engine.Statement{{
		Name: "inspect checkpoints",
		SQL: `SELECT i.seq AS seq,c.name AS name,c.revision AS revision,c.stored_at AS at,c.bytes AS bytes,substr(c.data,1,200) AS preview,count(*) OVER () AS total` +
			` FROM quorate_inbox i JOIN quorate_checkpoints c ON c.execution_id=? AND c.scope=i.checkpoints` +
			` WHERE i.checkpoints>0 AND i.seq IN (` + strings.Join(seqs, ",") + `) ORDER BY c.revision=0,c.stored_at DESC,c.name LIMIT 20`,
		Args: []engine.Value{engine.Text(waiting[0].ExecutionID)},
	}})
	if err != nil {
		return nil, 0, fmt.Errorf("read checkpoints: %w", err)
	}
	for _, res := range results {
		for i := range res.Len() {
			row := res.Fields(i, 7)
			number := func(column int) int64 { n, _ := row[column].Int(); return n }
			c := checkpoint{Seq: number(0), Progress: number(2) > 0, StoredAt: time.UnixMicro(number(3)).UTC(), Size: int(number(4))}
			c.Name, _ = row[1].Bytes()
			c.Preview, _ = row[5].Bytes()
			found, more = append(found, C(c)), int(number(6))-res.Len()
		}
	}
	return found, more, nil
}
