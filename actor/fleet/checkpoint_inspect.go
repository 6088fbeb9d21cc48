package fleet

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// CheckpointSummary describes what [Memo] or [Progress] has stored.
type CheckpointSummary struct {
	// Seq is the sequence number of its event.
	Seq int64
	// Name is the checkpoint's name.
	Name string
	// Progress tells a cursor from a result.
	Progress bool
	// StoredAt is when it was last written.
	StoredAt time.Time
	// Size is the number of bytes of its JSON.
	Size int
	// Preview is the first 200 characters of its JSON.
	Preview string
}

// inspectCheckpoints adds the checkpoints of the events that wait.
func (f *Fleet) inspectCheckpoints(ctx context.Context, in *Inspection) error {
	if len(in.Waiting) == 0 {
		return nil
	}
	seqs := make([]string, len(in.Waiting))
	for i := range in.Waiting {
		seqs[i] = strconv.FormatInt(in.Waiting[i].Seq, 10)
	}
	ctx, cancel := context.WithTimeout(ctx, f.store.Sync().TimeLimit())
	defer cancel()
	results, err := f.store.Sync().Engine().Query(ctx, engine.Linearizable, []engine.Statement{{
		Name: "inspect checkpoints",
		SQL: `SELECT i.seq AS seq,c.name AS name,c.revision AS revision,c.stored_at AS at,c.bytes AS bytes,substr(c.data,1,200) AS preview,count(*) OVER () AS total` +
			` FROM quorate_inbox i JOIN quorate_checkpoints c ON c.execution_id=? AND c.scope=i.checkpoints` +
			` WHERE i.checkpoints>0 AND i.seq IN (` + strings.Join(seqs, ",") + `) ORDER BY c.revision=0,c.stored_at DESC,c.name LIMIT 20`,
		Args: []engine.Value{engine.Text(in.Waiting[0].ExecutionID)},
	}})
	if err != nil {
		return fmt.Errorf("read checkpoints: %w", err)
	}
	for _, res := range results {
		for i := range res.Len() {
			row := res.Fields(i, 7)
			number := func(column int) int64 { n, _ := row[column].Int(); return n }
			c := CheckpointSummary{Seq: number(0), Progress: number(2) > 0, StoredAt: time.UnixMicro(number(3)).UTC(), Size: int(number(4))}
			c.Name, _ = row[1].Bytes()
			c.Preview, _ = row[5].Bytes()
			in.Checkpoints, in.MoreCheckpoints = append(in.Checkpoints, c), int(number(6))-res.Len()
		}
	}
	return nil
}
