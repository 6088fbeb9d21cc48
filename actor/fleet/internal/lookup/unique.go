package lookup

import (
	"context"
	"time"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store/engine"
)

// MayDuplicate returns the numbers of the execution's other events that may be unique and have no checkpoint, up to
// limit. There are none if the event with the number seq has a checkpoint, or is gone. begun has when the others are due,
// which have one.
func (q Events) MayDuplicate(ctx context.Context, seq int64, limit int) (seqs []int64, begun map[int64]time.Time, err error) {
	res, err := query(ctx, q.Store, "duplicates", `SELECT seq AS seq,checkpoints AS checkpoints,due AS due FROM quorate_inbox WHERE execution_id=?1 AND `+lasting+
		` AND definition_id||''=?2 AND parked+0=0 AND seq+0<>?3 AND event LIKE '%"`+record.UniqueKey+`"%'`+
		` AND (SELECT own.checkpoints FROM quorate_inbox own WHERE own.seq=?3)=0 LIMIT ?4`,
		engine.Text(q.ID), engine.Text(q.Definition), engine.Int(seq), engine.Int(int64(limit)))
	if err != nil {
		return nil, nil, err
	}
	for i := range res.Len() {
		row := res.Fields(i, 3)
		seq, _ := row[0].Int()
		if checkpoints, _ := row[1].Int(); checkpoints == 0 {
			seqs = append(seqs, seq)
			continue
		}
		if begun == nil {
			begun = make(map[int64]time.Time)
		}
		due, _ := row[2].Int()
		begun[seq] = time.UnixMilli(due)
	}
	return seqs, begun, nil
}
