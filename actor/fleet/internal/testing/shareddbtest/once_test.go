//go:build extra

package shareddbtest

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// awaitWaiting returns when a session waits for a lock.
func (s *service) awaitWaiting(backend uint32) {
	s.t.Helper()
	s.await("true", fmt.Sprintf("cardinality(pg_blocking_pids(%d))>0", backend))
}

func TestAKeyPassesToTheSenderThatWaitsIfTheFirstRollsBack(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	first, second := s.begin(), s.begin()
	must(t, s.echo.SendTx(s.ctx, postgres.Pgx(first), "a", json.RawMessage(`1`), fleet.Once("key")))
	backend := second.Conn().PgConn().PID()
	var accepted bool
	ended := make(chan error, 1)
	go func() {
		ended <- second.QueryRow(s.ctx, `SELECT quorate_send('echo','a','2',once=>'key')`).Scan(&accepted)
	}()
	s.awaitWaiting(backend)
	must(t, first.Rollback(s.ctx))
	must(t, <-ended)
	must(t, second.Commit(s.ctx))
	if inputs := s.text("SELECT jsonb_agg(input) FROM quorate_jobs"); !accepted || inputs != "[2]" {
		t.Errorf("the second call returns %v, and the jobs have the inputs %s", accepted, inputs)
	}
}

// A request that is repeated while the first still runs, with its ids in the order of a map.
func TestSendAllTxWithOneKeyInOppositeOrdersDoesNotDeadlock(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	// This transaction stops both senders half way, so that they overlap.
	gate := s.begin()
	must(t, s.echo.SendTx(s.ctx, postgres.Pgx(gate), "b", json.RawMessage(`0`), fleet.Once("key")))
	ended := make(chan error, 2)
	for _, ids := range [][]string{{"a", "b", "c"}, {"c", "b", "a"}} {
		backend := make(chan uint32, 1)
		all := func(yield func(string, json.RawMessage) bool) {
			for _, id := range ids {
				if !yield(id, json.RawMessage(`0`)) {
					return
				}
			}
		}
		go func() {
			ended <- pgx.BeginFunc(s.ctx, s.pool, func(tx pgx.Tx) error {
				backend <- tx.Conn().PgConn().PID()
				return s.echo.SendAllTx(s.ctx, postgres.Pgx(tx), all, fleet.Once("key"))
			})
		}()
		s.awaitWaiting(<-backend)
	}
	must(t, gate.Rollback(s.ctx))
	must(t, <-ended)
	must(t, <-ended)
	if got := s.text("SELECT string_agg(execution_id,' ' ORDER BY seq) FROM quorate_inbox"); got != "a b c" && got != "c b a" {
		t.Errorf("the events are: %s", got)
	}
}

// Above 64 MiB a call takes several statements, and its keys are sorted only within each.
func TestADeadlockOfSendAllTxSaysThatNothingWasApplied(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	var ids []string
	for i := range 130 {
		ids = append(ids, fmt.Sprint("id/", i))
	}
	// The ids are put in the order of their stored keys. The large call will come to the first key last.
	keyOf := func(id string) string { return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, `"echo"/%q/key`, id))) }
	slices.SortFunc(ids, func(a, b string) int { return strings.Compare(keyOf(a), keyOf(b)) })
	large := json.RawMessage(`"` + strings.Repeat("x", 512<<10) + `"`)
	sendAll := func(tx pgx.Tx, ids []string, in json.RawMessage) error {
		all := func(yield func(string, json.RawMessage) bool) {
			for _, id := range ids {
				if !yield(id, in) {
					return
				}
			}
		}
		return s.echo.SendAllTx(s.ctx, postgres.Pgx(tx), all, fleet.Once("key"))
	}
	calls := []struct {
		ids []string
		in  json.RawMessage
	}{
		{slices.Concat(ids[1:], ids[:1]), large},
		{ids[:2], json.RawMessage(`0`)},
	}

	// This transaction stops the large call within its first statement, where it has the second key.
	gate := s.begin()
	must(t, sendAll(gate, ids[2:3], json.RawMessage(`0`)))
	var failures [2]error
	var sending sync.WaitGroup
	for i, call := range calls {
		tx := s.begin()
		backend := tx.Conn().PgConn().PID()
		sending.Go(func() {
			failures[i] = sendAll(tx, call.ids, call.in)
			_ = tx.Commit(s.ctx) // Even a caller that ignores the error must store nothing.
		})
		s.awaitWaiting(backend)
	}
	must(t, gate.Rollback(s.ctx))
	sending.Wait()

	winner := slices.Index(failures[:], nil)
	if winner < 0 {
		t.Fatalf("both calls fail: %v", failures)
	}
	lost := failures[1-winner]
	cause, isKept := errors.AsType[*pgconn.PgError](lost)
	if !isKept || cause.Code != "40P01" || engine.OutcomeOf(lost) != engine.NotApplied {
		t.Errorf("the other call ends with %v, whose outcome is %v", lost, engine.OutcomeOf(lost))
	}
	if got := s.text("SELECT string_agg(execution_id,' ' ORDER BY seq) FROM quorate_inbox"); got != strings.Join(calls[winner].ids, " ") {
		t.Errorf("call %d has won, and the events are: %s", winner, got)
	}
}

func TestSendAllTxSharesItsKeysWithSingleSends(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	sendOne := func(tx pgx.Tx, id string) {
		must(t, s.echo.SendTx(s.ctx, postgres.Pgx(tx), id, json.RawMessage(`0`), fleet.Once("key")))
	}
	all := func(yield func(string, json.RawMessage) bool) {
		for _, id := range []string{"f", "e", "d", "f", "c", "b", "a"} {
			if !yield(id, json.RawMessage(`1`)) {
				return
			}
		}
	}
	for range 2 {
		tx := s.begin()
		sendOne(tx, "c")
		must(t, s.echo.SendAllTx(s.ctx, postgres.Pgx(tx), all, fleet.Once("key")))
		sendOne(tx, "a")
		must(t, tx.Commit(s.ctx))
	}
	const stamped = `event::jsonb#>>'{meta,quorate_transaction}'<>''`
	if got := s.text("SELECT string_agg(execution_id,' ' ORDER BY seq) FROM quorate_inbox WHERE " + stamped); got != "c f e d b a" {
		t.Errorf("the events are: %s", got)
	}
	if got := s.text("SELECT count(*) FROM quorate_sent WHERE token LIKE '~%/@%' AND token NOT LIKE '%:%'"); got != "6" {
		t.Errorf("%s keys have a link to their execution, want 6", got)
	}
}
