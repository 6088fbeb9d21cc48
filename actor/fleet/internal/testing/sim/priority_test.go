//go:build extra

package sim

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
)

// The reads by which jobs with a priority pass a backlog. Here every plain event counts as a start, so that checkOrder
// judges them among timers, retries and replays.

func (c connection) Prioritized(definitions []string, now time.Time, limit int) (found []feed.Ref, err error) {
	err = c.request(nil, func(d *database) error {
		found = nil
		for level := sched.Priorities - 1; level > 0; level-- {
			room := limit
			for i := range d.rows {
				e := &d.rows[i].InboxEntry
				isListed := !e.Parked && record.PriorityOf(&e.Event).Or(0) == level && record.RowOf(e).Due(now)
				if isListed && slices.Contains(definitions, e.DefinitionID) && room > 0 {
					found = append(found, feed.Ref{Seq: e.Seq, Definition: e.DefinitionID, Execution: e.ExecutionID})
					room--
				}
			}
		}
		return nil
	})
	return found, err
}

func (c connection) PlainStarts(rows []feed.Ref, limit int) (seqs [][]int64, err error) {
	c.p.w.seen["fetched past a backlog"]++
	err = c.request(nil, func(d *database) error {
		seqs = make([][]int64, len(rows))
		for k, row := range rows {
			for i := range d.rows {
				e := &d.rows[i].InboxEntry
				if e.ExecutionID == row.Execution && !e.Parked && dueOf(e) == 0 && len(seqs[k]) < limit {
					seqs[k] = append(seqs[k], e.Seq)
				}
			}
		}
		return nil
	})
	return seqs, err
}

func (c connection) Tried(executions []string) (seqs []int64, hasIndex bool, err error) {
	c.p.w.seen["woken past a backlog"]++
	err = c.request(nil, func(d *database) error {
		seqs = nil
		for i := range d.rows {
			e := &d.rows[i].InboxEntry
			if slices.Contains(executions, e.ExecutionID) && !e.Parked && !e.RetryAt.IsZero() {
				seqs = append(seqs, e.Seq)
			}
		}
		return nil
	})
	return seqs, true, err
}
