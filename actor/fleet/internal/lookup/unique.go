package lookup

import (
	"context"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store/engine"
)

// MayDuplicate returns the numbers of the execution's other events that may be unique and have no checkpoint, up to
// limit. There are none if the event with the number seq has a checkpoint, or is gone.
func (q Events) MayDuplicate(ctx context.Context, seq int64, limit int) (seqs []int64, err error) {
	res, err := query(ctx, q.Store, "duplicates", `SELECT seq AS seq FROM quorate_inbox WHERE execution_id=?1 AND `+lasting+
		` AND definition_id||''=?2 AND parked+0=0 AND checkpoints=0 AND seq+0<>?3 AND event LIKE '%"`+record.UniqueKey+`"%'`+
		` AND (SELECT own.checkpoints FROM quorate_inbox own WHERE own.seq=?3)=0 LIMIT ?4`,
		engine.Text(q.ID), engine.Text(q.Definition), engine.Int(seq), engine.Int(int64(limit)))
	if err != nil {
		return nil, err
	}
	for i := range res.Len() {
		seq, _ := res.Fields(i, 1)[0].Int()
		seqs = append(seqs, seq)
	}
	return seqs, nil
}
