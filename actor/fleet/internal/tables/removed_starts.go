package tables

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// RemovedStarts remembers the sequence numbers of the parked starts that cancellations have removed. A script may cancel a
// parked job and then discard its start by number. That has to succeed, while a wrong number has to fail.
//
// Each number is a row of quorate_replies, which expires like any reply.
type RemovedStarts struct{ Store *store.Store }

const (
	removedStartsID   = "quorate/removed-starts"
	removedStartsLife = 24 * time.Hour
)

// Note stores a number. Call it before the start is removed, so that a discard always finds either the start or its number.
func (t RemovedStarts) Note(ctx context.Context, seq int64) error {
	const sql = `INSERT INTO quorate_replies(execution_id,call_id,expires,data) VALUES(?1,?2,?3,'{}') ON CONFLICT DO NOTHING`
	expires := time.Now().Add(removedStartsLife)
	args := []engine.Value{engine.Text(removedStartsID), engine.Text(strconv.FormatInt(seq, 10)), engine.Int(expires.UnixMilli())}
	_, err := write(ctx, t.Store, []engine.Statement{{Name: "note removed start", SQL: sql, Args: args}})
	return err
}

// Unknown returns those of some numbers that were never noted, or have expired.
func (t RemovedStarts) Unknown(ctx context.Context, seqs []int64) (unknown []int64, _ error) {
	for part := range slices.Chunk(seqs, CallsPerStatement) {
		calls := make([]Call, len(part))
		for i, seq := range part {
			calls[i] = Call{Execution: removedStartsID, ID: strconv.FormatInt(seq, 10), Since: time.Now()}
		}
		notes, err := Replies(t).Of(ctx, calls, false, 0)
		if err != nil {
			return nil, err
		}
		for i, note := range notes {
			if !note.HasReply {
				unknown = append(unknown, part[i])
			}
		}
	}
	return unknown, nil
}
