package workspace

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A commit is one request: it moves the workspace's row on by a revision, inserts the
// transaction's events at the end of the log, and does the rest in plain statements.
//
// Where the row is not locked, statements in front of these refuse the request if what the
// function has read has changed: they break a constraint, which takes back everything.
// What they test can never become true again. So the request can be sent twice, and a copy
// that arrives late does nothing.
//
// After the database has lost commits, or after an erasure, other writes get the same revisions
// and positions. So a snapshot also has a lineage: the token of the commit that made its revision,
// and the stamp of its last event.
const (
	makerOfRevision = `SELECT c.token FROM quorate_ws_commits c WHERE c.tenant_id=?1 AND c.workspace_id=?2 AND c.revision=`
	lineageOfRow    = `coalesce((` + makerOfRevision + `w.revision),'')||coalesce((` + stampOfEvent + `w.head_seq),'')`
	lineageOfBase   = `coalesce((` + makerOfRevision + `?3),'')||coalesce((` + stampOfEvent + `?5),'')`

	sqlRow = `SELECT revision AS revision,head_seq AS head_seq,head_ts AS head_ts,token AS token,hold AS hold,hold_us AS hold_us,` +
		lineageOfRow + ` AS lineage FROM quorate_ws_workspaces w WHERE ` + ofWorkspace

	sqlRefuse    = `UPDATE quorate_ws_workspaces SET token=NULL WHERE ` + ofWorkspace
	sqlIfMoved   = sqlRefuse + ` AND (revision<>?3 OR ?4>=0 AND head_seq<>?4 OR ` + lineageOfBase + `<>?6)`
	sqlIfThere   = sqlRefuse + ` AND EXISTS(SELECT 1 FROM `
	sqlMoveTx    = sqlMove + `,hold='',revision=revision+1 WHERE ` + ofWorkspace + sqlHead
	sqlRecord    = `INSERT INTO quorate_ws_commits(tenant_id,workspace_id,revision,token) VALUES(?1,?2,?3,?4)`
	sqlForget    = `DELETE FROM quorate_ws_commits WHERE ` + ofWorkspace + ` AND revision=?3`
	sqlDelete    = `DELETE FROM quorate_ws_documents WHERE ` + ofKind + ` AND name=?4`
	sqlPut       = `INSERT INTO quorate_ws_documents(tenant_id,workspace_id,kind,name,body) VALUES(?1,?2,?3,?4,?5) ON CONFLICT(tenant_id,workspace_id,kind,name) DO UPDATE SET body=excluded.body`
	sqlWhoseMade = `SELECT w.revision AS revision,c.token AS token FROM quorate_ws_workspaces w` +
		` LEFT JOIN quorate_ws_commits c ON c.tenant_id=w.tenant_id AND c.workspace_id=w.workspace_id AND c.revision=?3 WHERE w.tenant_id=?1 AND w.workspace_id=?2`
)

// remembered is how many revisions of a workspace have their transaction on record.
const remembered = 4096

// CommitRef identifies a transaction's commit. If the outcome is unknown, keep the CommitRef and
// pass it to [Store.Resolve] later.
type CommitRef struct {
	Ref
	// Base is the workspace's revision when the transaction began. Each transaction that writes
	// increments the revision.
	Base int64
	// Token is the commit's random token.
	Token string
}

// commit is what a transaction sends.
type commit struct {
	ref    CommitRef
	stmts  []engine.Statement
	events int // that it appends
	move   int // the place of the statement that moves the row on; refusals are before it
}

func (c *commit) add(sql string, more ...engine.Value) {
	c.stmts = append(c.stmts, engine.Statement{SQL: sql, Args: args(c.ref.Ref, more...)})
}

// commit builds what the transaction sends. If the row is locked, nothing can refuse it.
func (t *Tx) commit(locked bool) *commit {
	c := &commit{ref: CommitRef{Ref: t.ref, Base: t.base.revision, Token: ids.Random()}, events: len(t.log)}
	if !locked {
		end := int64(-1)
		if t.sawEnd {
			end = t.base.seq
		}
		c.add(sqlLock)
		c.add(sqlIfMoved, engine.Int(t.base.revision), engine.Int(end), engine.Int(t.base.seq), engine.Text(t.base.lineage))
		for part := range slices.Chunk(t.log, maxList) {
			a := args(t.ref)
			duplicates := t.s.eventsWith(&a, "event_id", query.Args(record.id, part...))
			c.stmts = append(c.stmts, engine.Statement{SQL: sqlIfThere + duplicates + ")", Args: a})
		}
	}
	c.move = len(c.stmts)
	c.add(sqlMoveTx, engine.Text(c.ref.Token), engine.Int(int64(len(t.log))), t.now)
	c.stmts[c.move].Returning = true
	c.add(sqlRecord, engine.Int(c.ref.Base+1), engine.Text(c.ref.Token))
	if old := c.ref.Base + 1 - remembered; old > 0 {
		c.add(sqlForget, engine.Int(old))
	}
	events := make([]logged, len(t.log))
	for i := range t.log {
		events[i] = logged{&t.log[i], c.ref.Token}
	}
	c.stmts = t.s.insertEvents(c.stmts, t.ref, c.ref.Token, t.zone, events)
	for _, kind := range slices.Sorted(maps.Keys(t.docs)) {
		docs := t.docs[kind]
		if docs.cleared {
			c.add(`DELETE FROM `+t.s.documentsOfKind(), engine.Text(kind))
		}
		for _, name := range slices.Sorted(maps.Keys(docs.own)) {
			if body := docs.own[name]; body != nil {
				c.add(sqlPut, engine.Text(kind), engine.Text(name), engine.Text(string(body)))
			} else if !docs.cleared {
				c.add(sqlDelete, engine.Text(kind), engine.Text(name))
			}
		}
	}
	c.stmts = append(c.stmts, t.own...)
	if t.s.notify != nil && len(t.log) > 0 {
		c.stmts = append(c.stmts, t.s.notify.Notification(channel))
	}
	return c
}

// refused reports whether err says that the commit lost.
func (c *commit) refused(err error) bool {
	var st *engine.StatementError
	if engine.OutcomeOf(err) != engine.NotApplied || !errors.As(err, &st) {
		return false
	}
	return st.Index > 0 && st.Index < c.move
}

func (c *commit) unknown(err error) error {
	return &UnknownError{Commit: c.ref, Ref: c.ref.Ref, Err: err}
}

// announce wakes the subscriptions and consumers of this store after a commit.
func (s *Store) announce(c *commit, results []engine.Result) {
	s.watch.wrote(c.ref.Ref, c.events > 0)
	if r := (&rows{res: &results[c.move]}); r.next() {
		s.checkTime(c.ref.Ref, r.int("head_ts"))
	}
}

// land sends a commit until its outcome is definite, and reports whether it won.
func (s *Store) land(ctx context.Context, c *commit) (won bool, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, s.timeout, failure.ErrTimeout)
	defer cancel()
	s.statistics.Wrote(len(c.stmts) + c.events)
	uncertain, stage := false, heldup.Stage{}
	for pause := retry.Pauses(); ; {
		results, err := s.eng.Exec(enginectx.ByIndex.Mark(heldup.With(ctx, stage, nil)), c.stmts)
		if err == nil && len(results) == len(c.stmts) {
			s.announce(c, results)
			return true, nil
		}
		if engine.HeldUp(err) && errors.Is(err, engine.ErrLocked) && ctx.Err() == nil {
			stage = stage.AfterIsolation(err)
			continue // a transaction has locked the row; waiting for it was the pause
		}
		lost := c.refused(err)
		if engine.OutcomeOf(err) == engine.NotApplied && !lost && !uncertain {
			return false, err
		}
		if !lost {
			s.stats.unknown.Add(1)
			uncertain = true
		}
		// Something between us and the database may have sent the request twice, so a loss
		// is looked into even if the answer was definite.
		v, asked := s.Resolve(ctx, c.ref)
		lossConfirmed := v == store.ResolutionLost || lost && v == store.ResolutionOpen
		switch {
		case asked == nil && v == store.ResolutionCommitted:
			s.stats.recovered.Add(1)
			return true, nil
		case asked == nil && lossConfirmed:
			return false, nil
		case asked == nil && v == store.ResolutionUnclear, !lost && failure.Refused(err), errors.Is(asked, ErrClosed),
			!retry.Sleep(ctx, pause.NextBackOff()):
			return false, c.unknown(failure.WithEnd(ctx, err, asked))
		}
	}
}

// settle finds out what became of the commit of an interactive transaction whose answer
// was lost. Once a transaction of our own holds the row, the lost one is over; committing
// ours keeps it so.
func (s *Store) settle(ctx context.Context, c *commit, lost error) error {
	ctx, cancel := context.WithTimeoutCause(ctx, s.timeout, failure.ErrTimeout)
	defer cancel()
	for pause := retry.Pauses(); ; {
		v, err := s.settleOnce(ctx, c)
		switch {
		case err == nil && v == store.ResolutionCommitted:
			s.stats.recovered.Add(1)
			return nil
		case err == nil && v != store.ResolutionUnclear:
			return &engine.Error{Op: "commit", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: failure.Why(lost)}
		case err == nil || !retry.Sleep(ctx, pause.NextBackOff()):
			return c.unknown(failure.WithEnd(ctx, lost, err))
		}
	}
}

func (s *Store) settleOnce(ctx context.Context, c *commit) (store.Resolution, error) {
	tx, err := s.tr.Begin(ctx)
	if err != nil {
		return store.ResolutionUnclear, err
	}
	defer tx.Rollback()
	results, err := tx.Exec(enginectx.ByIndex.Mark(ctx), []engine.Statement{{SQL: sqlLock, Args: args(c.ref.Ref)}, c.ref.ask()})
	if err != nil {
		return store.ResolutionUnclear, err
	}
	v, err := s.resolution(&c.ref, &results[1])
	if err != nil {
		return store.ResolutionUnclear, err
	}
	return v, tx.Commit(ctx)
}

// Resolve looks up the outcome of a transaction that failed with an [*UnknownError]. Pass the
// error's Commit field. [store.ResolutionOpen] means that the transaction has not been applied, but
// a delayed request could still apply it. The next transaction that writes to the workspace makes
// the outcome final.
//
// Resolve takes one read. On PostgreSQL, it also waits until any synchronous standby has the data
// that it read. It can fail with [ErrInvalid], [ErrUnavailable], [ErrClosed] or the context's
// error.
func (s *Store) Resolve(ctx context.Context, ref CommitRef) (store.Resolution, error) {
	if err := ref.check(); err != nil {
		return store.ResolutionUnclear, err
	}
	if ref.Base < 0 || ref.Token == "" {
		return store.ResolutionUnclear, invalid("CommitRef", "is malformed; pass the unchanged reference of a commit")
	}
	results, err := s.lookUp(enginectx.Replicated.Mark(ctx), ref.ask())
	if err != nil {
		return store.ResolutionUnclear, fmt.Errorf("resolve a commit to workspace %v: %w", ref.Ref, err)
	}
	return s.resolution(&ref, &results[0])
}

func (c *CommitRef) ask() engine.Statement {
	return engine.Statement{SQL: sqlWhoseMade, Args: args(c.Ref, engine.Int(c.Base+1))}
}

func (s *Store) resolution(c *CommitRef, res *engine.Result) (store.Resolution, error) {
	r := rows{res: res}
	if !r.next() {
		return store.ResolutionOpen, nil
	}
	revision := r.int("revision")
	if r.err != nil {
		return store.ResolutionUnclear, r.err
	}
	maker, known := r.value("token").Text()
	switch {
	case known && maker == c.Token:
		s.watch.wrote(c.Ref, true)
		return store.ResolutionCommitted, nil
	case known:
		return store.ResolutionLost, nil
	case revision <= c.Base:
		return store.ResolutionOpen, nil
	}
	return store.ResolutionUnclear, nil // too long ago
}
