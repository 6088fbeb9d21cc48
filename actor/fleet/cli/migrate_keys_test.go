//go:build extra

package cli

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

type keyedUser struct{ Email, Team string }

func (o operator) keyedUsers() *actor.Records[keyedUser] {
	s, err := actor.New(o.store)
	if err != nil {
		o.Fatal(err)
	}
	o.Cleanup(func() { _ = s.Close(o.Context()) })
	return actor.RecordsOf[keyedUser](s, "app:user")
}

func (o operator) wantSave(users *actor.Records[keyedUser], id, email string, want error) {
	o.Helper()
	record := actor.Record[keyedUser]{ID: id, Value: keyedUser{email, "red"}}
	if _, err := users.Save(o.Context(), record).Await(o.Context()); !errors.Is(err, want) {
		o.Fatalf("saving %s: %v, want %v", id, err, want)
	}
}

// wantKeysInForce expects the one user ann.
func (o operator) wantKeysInForce() {
	o.Helper()
	ctx, users := o.Context(), o.keyedUsers()
	o.wantSave(users, "eve", "ann@x", store.ErrTaken)
	if page, err := users.List(ctx, users.Where("Team", "red")).Await(ctx); err != nil || len(page.Items) != 1 {
		o.Errorf("listed %v, %v", page, err)
	}
}

func TestMigrateDeclaresAndDropsKeys(t *testing.T) {
	operateEverywhere(t, func(o operator) {
		users := o.keyedUsers()
		o.wantSave(users, "ann", "ann@x", nil)
		o.expect(exitUsage, "DEFINITION:KEY", "migrate", "-unique", "Email")
		o.expect(exitUsage, "", "migrate", "-down", "-unique", "app:user:Email")
		o.expect(0, "was not declared", "migrate", "-drop-key", "app:user:Email")
		o.expect(0, `no recent record of "app:user" has the field email`, "migrate", "-unique", "app:user:email")
		o.expect(0, "", "migrate", "-drop-key", "app:user:email")
		var warnings strings.Builder
		args := []string{"migrate", "-unique", "app:user:Email", "-index", "app:user:Team"}
		if code := run(o.Context(), args, o.db, strings.NewReader(""), io.Discard, &warnings); code != 0 || warnings.Len() > 0 {
			o.Errorf("exit code %d: %s", code, &warnings)
		}
		o.wantKeysInForce()

		o.expect(0, "", "migrate", "-drop-key", "app:user:Email")
		o.wantSave(users, "eve", "ann@x", nil)
		o.expect(exitFailed, `"ann" and "eve"`, "migrate", "-unique", "app:user:Email")
	})
}

func TestMigrateDownKeepsTheKeys(t *testing.T) {
	operateEverywhere(t, func(o operator) {
		o.wantSave(o.keyedUsers(), "ann", "ann@x", nil)
		o.expect(0, "", "migrate", "-unique", "app:user:Email", "-index", "app:user:Team")
		o.expect(0, "can open the tables", "migrate", "-down")
		o.wantKeysInForce()
	})
}

func TestCopiesAndBackupsHaveTheKeys(t *testing.T) {
	testkit.Slow(t)
	source := sqliteOperator(t)
	source.wantSave(source.keyedUsers(), "ann", "ann@x", nil)
	source.expect(0, "", "migrate", "-unique", "app:user:Email", "-index", "app:user:Team")
	backup := filepath.Join(t.TempDir(), "backup.db")
	source.expect(0, "", "backup", backup)
	newOperator(t, backup, sqlite.File(backup)).wantKeysInForce()

	operateEverywhere(t, func(target operator) {
		for range 2 {
			target.expect(0, "complete and verified", "copy", source.db, target.db)
		}
		target.wantKeysInForce()
		back := filepath.Join(target.TempDir(), "back.db")
		target.expect(0, "complete and verified", "copy", back)
		newOperator(target.T, back, sqlite.File(back)).wantKeysInForce()
	})
}

func TestADuplicateFailsAHandlersAttempt(t *testing.T) {
	operateEverywhere(t, func(o operator) {
		o.wantSave(o.keyedUsers(), "ann", "ann@x", nil)
		o.expect(0, "", "migrate", "-unique", "app:user:Email")
		s, err := actor.New(o.store)
		if err != nil {
			o.Fatal(err)
		}
		defer s.Close(o.Context())
		w := watcher{ended: make(chan string, 100), parked: make(chan struct{}, 10)}
		f, err := fleet.New(s, fleet.WithLogger(slog.New(slog.DiscardHandler)), fleet.WithObserver(w))
		if err != nil {
			o.Fatal(err)
		}
		defer f.Close(o.Context())
		users := fleet.Define[keyedUser](f, "app:user", fleet.WithMaxAttempts(1))
		fleet.On(users, "join", func(_ context.Context, s *fleet.Step[keyedUser], _ struct{}) error {
			s.State.Email = "ann@x"
			return nil
		})
		ctx, stop := context.WithCancel(o.Context())
		ended := make(chan error)
		go func() { ended <- f.Run(ctx) }()
		if _, err := f.Send(ctx, "app:user", "eve", "join", nil).Await(ctx); err != nil {
			o.Error(err)
		} else {
			<-w.parked
		}
		stop()
		<-ended
		if got := o.expect(0, `the key in the unique field \"Email\" is taken`, "parked", "-json"); strings.Contains(got, "@") {
			o.Errorf("the key is quoted in %s", got)
		}
	})
}
