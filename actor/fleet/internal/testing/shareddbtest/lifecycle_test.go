//go:build extra

package shareddbtest

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

const notesInOrder = "SELECT string_agg(text,' ' ORDER BY n) FROM notes"

// noting returns the function of a job that notes its input with its commit.
func noting(ctx context.Context, text string) (none, error) {
	return none{}, fleet.Exec(ctx, note, text, time.Now())
}

func TestATriggerOfAStepSendsOnlyWithTheAttemptThatCommits(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	s.exec(`CREATE TABLE orders(id text,cents int CHECK(cents>0));
		CREATE FUNCTION ordered() RETURNS trigger LANGUAGE plpgsql AS
		$$BEGIN PERFORM quorate_send('mail','mail/'||NEW.id,to_jsonb(NEW.cents::text),once=>'ordered'); RETURN NULL; END$$;
		CREATE TRIGGER ordered AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION ordered()`)
	fleet.Job(s.Fleet, "mail", noting)
	fleet.Job(s.Fleet, "order", func(ctx context.Context, id string) (none, error) {
		attempt := fleet.Current(ctx).Attempt
		// The second row breaks the check in the first attempt, after the first has sent its mail.
		return none{}, errors.Join(
			fleet.Exec(ctx, "INSERT INTO orders VALUES($1,$2)", id, attempt),
			fleet.Exec(ctx, "INSERT INTO orders VALUES($1,$2)", id, attempt-1))
	})
	s.exec(`SELECT quorate_send('order','order/'||n,to_jsonb(n::text)) FROM generate_series(1,20) n`)
	s.start()
	s.await("0", "SELECT count(*) FROM quorate_inbox")
	if got := s.text("SELECT count(*)||' of attempt '||string_agg(DISTINCT text,' and ') FROM notes"); got != "20 of attempt 2" {
		t.Errorf("the mails are %s", got)
	}
}

func TestAJobThatCommitsAfterItsIDWasCancelledAndRemovedRuns(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	fleet.Job(s.Fleet, "note", noting)
	tx := s.begin()
	_, err := tx.Exec(s.ctx, `SELECT quorate_send('note','a','"late"')`)
	must(t, err)
	s.exec(`SELECT quorate_send('note','a','"cancelled"')`)
	_, err = s.Cancel(s.ctx, "note", "a").Await(s.ctx)
	must(t, err)
	s.start()
	s.await("0", "SELECT count(*) FROM quorate_inbox")
	cancelled, err := s.Store().Sync().Load(s.ctx, "a")
	must(t, err)
	must(t, s.Store().Sync().Delete(s.ctx, cancelled))

	must(t, tx.Commit(s.ctx))
	s.await("0", "SELECT count(*) FROM quorate_inbox")
	if got := s.text(notesInOrder); got != "late" {
		t.Errorf("these have run: %s", got)
	}
}

// A mended job keeps the stamp of the transaction that has sent it, by which a cancellation spares late commits.
func TestAMendedJobFromSQLCanBeCancelled(t *testing.T) {
	url := postgrestest.Schema(t)
	broken := openService(t, url)
	job := fleet.Job(broken.Fleet, "note", func(context.Context, string) (none, error) {
		return none{}, fleet.Permanent(errors.New("broken"))
	})
	fleet.OnJobFailure(job, func(context.Context, string, fleet.Failure) error { return nil })
	broken.exec(`SELECT quorate_send('note',id,to_jsonb(id)) FROM unnest('{a,b}'::text[]) id`)
	broken.start()
	const states = "SELECT string_agg(id||' '||state,', ' ORDER BY id) FROM quorate_jobs"
	broken.await("a failed, b failed", states)
	must(t, broken.Close(broken.ctx))

	s := newService(t, postgres.Server(url), broken.pool)
	fleet.Job(s.Fleet, "note", noting)
	for _, id := range []string{"a", "b"} {
		must(t, s.Do(s.ctx, fleet.ActionMend, store.Summary{DefinitionID: "note", ID: id}))
	}
	_, err := s.Cancel(s.ctx, "note", "b").Await(s.ctx)
	must(t, err)
	s.start()
	s.await("0", "SELECT count(*) FROM quorate_inbox")
	if got := s.text(states) + "; ran " + s.text(notesInOrder); got != "a done, b cancelled; ran a" {
		t.Error(got)
	}
}
