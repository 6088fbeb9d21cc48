//go:build extra

package shareddbtest

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestInspectNamesASessionThatBlocks(t *testing.T) {
	for name, c := range map[string]struct {
		lock       string
		needsWrite bool // only a commit that waits shows the session
	}{
		"its event":             {"DELETE FROM quorate_inbox WHERE execution_id='a'", false},
		"its row":               {"UPDATE executions SET version=version WHERE id='a'", false},
		"the application's row": {"UPDATE stock SET n=0", true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ctx, url := t.Context(), postgrestest.Schema(t)
			start := func() *fleet.Fleet {
				f, err := fleet.Open(ctx, postgres.Server(url), fleet.WithLogger(slog.New(slog.DiscardHandler)))
				harness.Must(t, err)
				t.Cleanup(func() { harness.Must(t, f.Close(context.Background())) })
				fleet.On(fleet.Define[struct{}](f, "shop"), "sell", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
					s.Exec("UPDATE stock SET n=n-1")
					return nil
				})
				return f
			}
			sell := func(f *fleet.Fleet) {
				_, err := f.Send(ctx, "shop", "a", "sell", struct{}{}).Await(ctx)
				harness.Must(t, err)
			}
			other, err := pgx.Connect(ctx, url)
			harness.Must(t, err)
			defer other.Close(context.Background())
			_, err = other.Exec(ctx, "CREATE TABLE stock AS SELECT 9 AS n")
			harness.Must(t, err)
			f := start()
			stop := harness.Run(t, f)
			sell(f)
			harness.Until(t, "it is stored", func() bool { return harness.Count(t, f, "executions WHERE id='a'") == 1 })
			stop()

			sell(f)
			_, err = other.Exec(ctx, "BEGIN; "+c.lock+" /* a secret */")
			harness.Must(t, err)
			if c.needsWrite {
				harness.Run(t, start())
			}
			var why string
			cure := fmt.Sprintf("pg_terminate_backend(%d)", other.PgConn().PID())
			for end := time.Now().Add(time.Minute); !strings.Contains(why, cure) && time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
				in, err := f.Inspect(ctx, "a")
				harness.Must(t, err)
				why = in.Why
			}
			if !strings.Contains(why, cure) || !strings.Contains(why, "idle in transaction") || strings.Contains(why, "secret") {
				t.Error(why)
			}
		})
	}
}
