package lookup

import (
	"context"
	"time"

	"github.com/quorate/quorate/internal/query"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store/engine"
)

// MayDuplicate returns the numbers of the execution's other events that may be unique and have no checkpoint, up to
// limit. There are none if the event with the number seq has a checkpoint, or is gone. begun has when the others are due,
// which have one.
func (q Events) MayDuplicate(ctx context.Context, seq int64, limit int) (seqs []int64, begun map[int64]time.Time, err error) {
	rows, err := query.Rows(ctx, q.Store, "duplicates", `SELECT seq AS seq,checkpoints AS checkpoints,due AS due FROM quorate_inbox WHERE execution_id=?1 AND `+lasting+
		` AND definition_id||''=?2 AND parked+0=0 AND seq+0<>?3 AND event LIKE '%"`+record.UniqueKey+`"%'`+
		` AND (SELECT own.checkpoints FROM quorate_inbox own WHERE own.seq=?3)=0 LIMIT ?4`,
		engine.Text(q.ID), engine.Text(q.Definition), engine.Int(seq), engine.Int(int64(limit)))
	begun = make(map[int64]time.Time)
	for _, row := range rows {
		if seq := row.Int(0); row.Int(1) == 0 {
			seqs = append(seqs, seq)
		} else {
			begun[seq] = time.UnixMilli(row.Int(2))
		}
	}
	return seqs, begun, err
}
