package postgres

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/store/engine"
)

// A transaction that notifies holds a server-wide lock until its commit is flushed, so such transactions cannot share a
// flush. The engine therefore takes Quorate's own notifications, called wake-ups here, out of their transaction:
//
//	BEGIN, the writes, COMMIT, the wake-ups, Sync
//
// The wake-ups form a second transaction, which writes no rows and so does not wait for the disk. Both transactions
// take one round trip. There is only one Sync message, so a pooler sees a single request, and the server skips the
// wake-ups if anything before them fails.
//
// The reply to COMMIT decides the outcome. If a wake-up fails, its listeners find the new rows at their next poll.
// Notifications on the application's channels stay in their transaction, because their listeners may not poll.

const notifyWorkspaces = "SELECT pg_notify('" + topic.WorkspaceChannel + "','')"

func isWakeUp(st engine.Statement) bool {
	switch st.SQL {
	case notifyAll, notifyTopics, notifyPaced, notifyBoth, notifyWorkspaces:
		return true
	}
	return false
}

// wakeUpSplit is a list of statements, divided into the wake-ups and the rest.
type wakeUpSplit struct {
	rest      []engine.Statement
	wakeUps   []engine.Statement
	positions []int // the indexes of the wake-ups in the original list, ascending
}

func splitWakeUps(stmts []engine.Statement) wakeUpSplit {
	s := wakeUpSplit{rest: stmts}
	for i, st := range stmts {
		if isWakeUp(st) {
			s.wakeUps = append(s.wakeUps, st)
			s.positions = append(s.positions, i)
		}
	}
	if len(s.wakeUps) > 0 {
		s.rest = slices.DeleteFunc(slices.Clone(stmts), isWakeUp)
	}
	return s
}

// rejoin takes the results or the failure of some setup followed by s.rest. It returns them as if the setup and the
// original list had run. Each wake-up gets an empty result.
func (s wakeUpSplit) rejoin(results []engine.Result, f *failure) ([]engine.Result, *failure) {
	if f != nil {
		if refused, ok := errors.AsType[*engine.StatementError](f.err); ok {
			refused.Index = s.originalIndex(refused.Index)
		}
		return nil, f
	}
	if len(s.wakeUps) == 0 {
		return results, nil
	}
	setup := len(results) - len(s.rest)
	all := make([]engine.Result, 0, len(results)+len(s.wakeUps))
	for _, position := range s.positions {
		before := setup + position - len(all)
		all = append(all, results[:before]...)
		all = append(all, engine.Result{})
		results = results[before:]
	}
	return append(all, results...), nil
}

// originalIndex returns the index that s.rest[index] had in the original list.
func (s wakeUpSplit) originalIndex(index int) int {
	for _, position := range s.positions {
		if position <= index {
			index++
		}
	}
	return max(index, 0) // A failure of the setup has no statement to point at if the rest is empty.
}

// limitWakeUps puts a lock timeout before the wake-ups, if there are any. They may wait for other transactions that
// notify, and meanwhile the server holds back its reply to COMMIT.
func limitWakeUps(wakeUps []engine.Statement) []engine.Statement {
	if len(wakeUps) == 0 {
		return nil
	}
	return slices.Concat([]engine.Statement{limitLocks("", lockTimeout())}, wakeUps)
}

// commitAndThen runs stmts, which end with COMMIT, and returns their outcome. The statements in after follow in the same
// round trip, and their results and errors are discarded.
func (e *Engine) commitAndThen(c *conn, stmts, after []engine.Statement) ([]engine.Result, *failure) {
	list := stmts
	if len(after) > 0 {
		list = slices.Concat(stmts, after)
	}
	j, f := e.newJob(c, list, engine.Unknown)
	if f != nil {
		return nil, f
	}
	j.commits = true
	j.afterCommit = len(list) - len(stmts)
	return c.run(j)
}
