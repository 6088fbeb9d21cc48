//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/ops/transfer"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// A run that uses all that combines is looked at, copied while it waits, finished in the copy, and removed by retention.
func TestRunWithAllPowersIsShownCopiedAndRemoved(t *testing.T) {
	testkit.Slow(t)
	var mails int
	define := func(f *fleet.Fleet) *fleet.Method[int, string] {
		keep := fleet.WithRetention(time.Minute, time.Minute)
		f.Publisher("mail", func(_ context.Context, m []fleet.Message) error { mails += len(m); return nil })
		amend := flow.Question[string, string](f, "order", "amend")
		part := flow.Define(f, "part", func(r *flow.Run, _ int) (string, error) {
			text, err := flow.Expect(r, flow.Message[string]("ready")).Await()
			if err != nil {
				return "", err
			}
			return flow.Do(r, "sign", func(ctx context.Context, _ string) (string, error) {
				return text + "@" + fleet.Carried(ctx, "tenant"), nil
			})
		}, keep)
		return flow.Define(f, "order", func(r *flow.Run, round int) (string, error) {
			stage := fmt.Sprint("stage ", round)
			r.Show(&stage)
			r.Label("shelf", "north")
			r.Exec("book", "INSERT INTO ledger VALUES(?)", round)
			_, _ = flow.Do(r, fmt.Sprint("say", round), func(ctx context.Context, _ string) (string, error) {
				return strings.Repeat("long ", 400), fleet.Emit(ctx, fmt.Sprint("said ", round)) // so that the journal has rows
			})
			if round == 1 {
				return "", r.ContinueAsNew(2)
			}
			r.Publish("tell", "mail", nil)
			r.Finally("tidy", func(ctx context.Context, _ string) error { return fleet.Emit(ctx, "tidied") })
			child, call := flow.SpawnAs(r, "ship", part, r.ID()+"/ship", 0), flow.Call(r, "bill", part, r.ID()+"/bill", 0)
			amended, err := flow.Answer(r, amend, time.Hour, func(text string) (string, error) { return text + "!", nil })
			parts, failed := flow.All(child, call)
			stage = "stage last"
			return fmt.Sprint(amended, parts), errors.Join(err, failed)
		}, keep)
	}
	inShop(t, func(s *shop) {
		ctx := s.Context()
		shows := func(id string, want ...string) { s.Helper(); s.cli("show "+id, want...); s.browse("?id="+id, want...) }
		s.must(s.fleet.Store().Sync().Engine().Define(ctx, []string{"CREATE TABLE ledger(round INTEGER)"}))
		stop := s.deploy(func(f *fleet.Fleet) { define(f) })
		result := fleet.NewMethod[int, string](s.fleet, "order", fleet.Start)
		_, err := result.Send(fleet.Carry(ctx, "tenant", "acme"), "o", 1).Await(ctx)
		s.must(err)
		time.Sleep(3 * time.Second)
		stop()

		source := s.db
		s.connect()
		_, err = transfer.Copy(ctx, source, s.db, func(string, string, int64, int64) {})
		s.must(err)
		s.serve()
		eng := s.fleet.Store().Sync().Engine()
		s.must(eng.Define(ctx, []string{"CREATE TABLE IF NOT EXISTS ledger(round INTEGER)"}))
		shows("o", `stage 2`, `shelf.{1,3}north`, `tenant=acme`, `(?s)said 1.*said 2`, `say2 .*step +done`, `!say1 +step`, `book +exec +done`, `tell +publish +done`,
			`tidy#undo +undo +registered`, `ship .*child +running`, `(?s)Children:? +1 running.*o/ship`, `bill .*call +running`, `o/bill`, `amend .*answer +receiving`, `timeout due`)
		shows("o/ship", `parent: quorate show o\n|order o ›`, `tenant=acme`)

		var order *fleet.Method[int, string]
		s.deploy(func(f *fleet.Fleet) { order = define(f) })
		if findings, err := flow.Check(ctx, order); len(findings) > 0 || err != nil {
			s.Errorf("the same code does not fit the copy: %v, %v", findings, err)
		}
		if answer, err := fleet.NewMethod[string, string](s.fleet, "order", "amend").Call(ctx, "o", "more").Await(ctx); answer != "more!" {
			s.Errorf("the answer: %q, %v", answer, err)
		}
		for _, id := range []string{"ship", "bill"} {
			_, err := flow.Send(ctx, fleet.NewMethod[int, string](s.fleet, "part", fleet.Start), "o/"+id, flow.Message[string]("ready"), id).Await(ctx)
			s.must(err)
		}
		if got, err := flow.Result(ctx, order, "o"); got != "more[ship@acme bill@acme]" || mails != 1 {
			s.Errorf("the result: %q, %v, with %d mails", got, err, mails)
		}
		shows("o", `stage last`, `(?s)said 2.*tidied`, `amend .*answer +done`, `bill .*call +done`, `bill@acme`, `"more"`)

		count := func(tables ...string) (rows string) {
			for _, table := range tables {
				rows += compat.Texts(s.T, eng, "SELECT CAST(count(*) AS TEXT) FROM "+table)[0] + " "
			}
			return rows
		}
		own := []string{"executions", "quorate_journal", "quorate_streams", "quorate_labels", "quorate_replies"}
		if rows := " " + count(own...); strings.Contains(rows, " 0 ") {
			s.Errorf("%v have %s rows", own, rows)
		}
		_, err = eng.Exec(ctx, []engine.Statement{{SQL: "UPDATE quorate_replies SET expires=1"}}) // instead of ten minutes
		s.must(err)
		time.Sleep(2*time.Minute + 10*time.Second)
		if rows := count(append(own, "quorate_inbox", "quorate_children", "quorate_checkpoints")...); strings.Trim(rows, "0 ") != "" {
			s.Errorf("after their retention %v have %s rows", own, rows)
		}
	})
}

func TestUniqueJobsAndErasuresAreShownAndLeaveNothing(t *testing.T) {
	inShop(t, func(s *shop) {
		ctx := s.Context()
		for _, id := range []string{"kept", "kept", "kept", "erased", "erased"} {
			_, err := s.fleet.Send(ctx, "sync", id, fleet.Start, nil, fleet.Unique()).Await(ctx)
			s.must(err)
		}
		s.down.Store(true)
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "sync", func(ctx context.Context, _ struct{}) (string, error) { return s.charge(ctx, "") },
				fleet.WithRetryPause(10*time.Second), fleet.WithRetention(time.Second, 0))
		})
		s.cli("show kept", `stands_for_event`)
		s.browse("?id=kept", `fleet:unique`)
		_, err := s.fleet.Erase(ctx, "erased")
		s.must(err)
		s.cli("audit", `erase "erased"`)
		s.browse("?view=audit", `erase .*erased`)

		s.down.Store(false)
		time.Sleep(30 * time.Second)
		left := compat.Texts(s.T, s.fleet.Store().Sync().Engine(), `SELECT id FROM executions WHERE definition_id='sync'`+
			` UNION ALL SELECT execution_id FROM quorate_inbox UNION ALL SELECT execution_id FROM quorate_checkpoints`)
		if s.mu.Lock(); len(left) > 0 || len(s.charged) != 1 {
			s.Errorf("%d jobs have run, and rows are left of %q", len(s.charged), left)
		}
		s.mu.Unlock()
	})
}
