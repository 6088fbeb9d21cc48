package postgres

import (
	"context"
	"errors"
	"maps"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestAnAnswerThatPgBouncerLosesIsUnknown(t *testing.T) {
	bouncer := pgcluster.NewBouncer(t, schema(t))
	e := open(t, bouncer.URL, WithRetryTimeout(5*time.Second))
	exec(t, e, put("a", 0))
	bouncer.Link.LoseAnswer("v+1")
	_, err := e.Exec(t.Context(), []engine.Statement{st("UPDATE t SET v=v+1")})
	testkit.WantErr(t, err, engine.ErrOutcomeUnknown, engine.ErrUnavailable)

	tx, err := e.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tx.Exec(t.Context(), []engine.Statement{st("UPDATE t SET v=v+10")}); err != nil {
		t.Fatal(err)
	}
	bouncer.Link.LoseAnswer("COMMIT")
	testkit.WantErr(t, tx.Commit(t.Context()), engine.ErrOutcomeUnknown)

	lost := bouncer.Link.LoseAnswer("SELECT v") // a read is simply repeated
	if n := number(t, e, "SELECT v FROM t"); n != 11 {
		t.Errorf("v is %d, want 11", n)
	}
	<-lost
}

func TestSettingsHoldBehindPgBouncer(t *testing.T) {
	for name, ignored := range map[string]string{
		"refused": "extra_float_digits",
		"ignored": "options,search_path,lock_timeout,statement_timeout",
	} {
		t.Run(name, func(t *testing.T) {
			// All clients share one session, which shows what any of them leaves behind.
			bouncer := pgcluster.NewBouncer(t, schema(t), "default_pool_size=1", "ignore_startup_parameters="+ignored)
			bare, path, _ := strings.Cut(bouncer.URL, "search_path=")
			other := open(t, bare+"application_name=other")
			for _, settings := range []string{
				"search_path=" + path + "&statement_timeout=77s",
				"options=-c%20search_path%3D" + path + "%20--statement-timeout%3D77s",
			} {
				e := open(t, bare+settings, WithRetryTimeout(5*time.Second))
				if err := e.Define(t.Context(), []string{"TRUNCATE t"}); err != nil {
					t.Fatal(err)
				}
				exec(t, e, put("a", 1))
				tx, err := e.Begin(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				_, err = tx.Exec(t.Context(), []engine.Statement{put("b", 2)})
				if err := errors.Join(err, tx.Commit(t.Context())); err != nil {
					t.Fatal(err)
				}
				if n := number(t, e, "SELECT count(*) FROM t WHERE current_setting('statement_timeout')='77s'"); n != 2 {
					t.Errorf("%s: %d rows, want 2", settings, n)
				}
				_, err = e.Query(t.Context(), engine.Linearizable, []engine.Statement{st("SELECT k FROM t"), st("SELECT nope FROM t"), st("SELECT 1")})
				if refused, ok := errors.AsType[*engine.StatementError](err); !ok || refused.Index != 1 {
					t.Errorf("%s: got %v, want statement 1 refused", settings, err)
				}
			}
			if number(t, other, "SELECT count(*) FROM pg_settings WHERE setting IN (?,'77000')", path) != 0 {
				t.Error("another client has the settings")
			}

			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			logins := bouncer.Logins()
			testkit.WantErr(t, other.Listen(ctx, "quorate_test", cancel), errors.ErrUnsupported, engine.ErrNotApplied)
			if n := bouncer.Logins() - logins; n != 0 {
				t.Errorf("Listen logged in %d times", n)
			}
		})
	}
}

func TestPgBouncersRefusalsAreNoOutage(t *testing.T) {
	bouncer := pgcluster.NewBouncer(t, schema(t))
	_, err := Open(t.Context(), bouncer.URL+"&geqo=off", WithRetryTimeout(time.Second))
	if err == nil || errors.Is(err, engine.ErrUnavailable) || !strings.Contains(err.Error(), "geqo") {
		t.Errorf("got %v, want a refusal that names the setting", err)
	}
	u, err := url.Parse(bouncer.URL)
	if err != nil {
		t.Fatal(err)
	}
	u.User = url.UserPassword(u.User.Username(), "mistyped")
	_, err = Open(t.Context(), u.String(), WithRetryTimeout(time.Second))
	testkit.WantErr(t, err, engine.ErrUnauthorized)
}

// A value in "options" comes back as it was, and what stands beside it stays in the login.
func FuzzSplitSettings(f *testing.F) {
	for _, seed := range []string{"q,public", `"a b", c\d`, "", "a=b -c role=x"} {
		f.Add(seed)
	}
	special := regexp.MustCompile(`[\\\s]`)
	f.Fuzz(func(t *testing.T, path string) {
		splitSettings(map[string]string{"options": path})
		login, local := splitSettings(map[string]string{
			"options": "endpoint=e -csearch_path=" + special.ReplaceAllString(path, `\$0`) + " --role=a -c geqo=off",
			"role":    "b",
		})
		if !maps.Equal(login, map[string]string{"options": "endpoint=e -c geqo=off"}) || !maps.Equal(local, map[string]string{"search_path": path, "role": "b"}) {
			t.Errorf("login %q, each transaction %q", login, local)
		}
	})
}
