package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestMain(m *testing.M) {
	trouble.ServeRequests(serve)
	goleak.VerifyTestMain(m)
}

func parse(t *testing.T, flags string) *config {
	t.Helper()
	c, err := parseFlags(strings.Fields(flags))
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// A run checks its own answers, so a line with a rate shows that the work was done.
func TestEverySystemDoesItsLoads(t *testing.T) {
	t.Cleanup(http.DefaultClient.CloseIdleConnections)
	const shared = "update,ycsb-a,transfer,cas,load,list"
	loadsOf := map[string]string{
		"quorate@sqlite": shared + ",load-by,where",
		"typed@sqlite":   shared + ",load-by,where",
		"channel@sqlite": "cas,load",
		"sync@sqlite":    "update,cas,load,list",
		"etcd":           shared,
		"nats":           shared,
	}
	if os.Getenv(database.PostgresVariable) != "" {
		loadsOf["pgx"] = shared + ",load-by,where"
	}
	if testkit.HasRqlited() {
		loadsOf["ideal"] = "update,cas,load,list"
	}
	for system, want := range loadsOf {
		t.Run(system, func(t *testing.T) {
			t.Parallel()
			var out strings.Builder
			c := parse(t, "-rtt 0 -records 100 -callers 4 -clients 2 -turn 50ms -load "+shared+",load-by,where -system "+system)
			if err := run(t.Context(), c, &out); err != nil {
				t.Fatalf("%v\n%s", err, &out)
			}
			var done []string
			for line := range strings.Lines(out.String()) {
				if fields := strings.Fields(line); fields[0] == "0s" && fields[4] != "0" && !strings.Contains(line, "FAILED") {
					done = append(done, fields[1])
				}
			}
			if !slices.Equal(done, strings.Split(want, ",")) {
				t.Errorf("did %v, want %s\n%s", done, want, &out)
			}
		})
	}
}

func TestALostWriteFailsTheRun(t *testing.T) {
	c := parse(t, "-rtt 0 -records 50 -callers 1 -turn 50ms -load update -system quorate@sqlite")
	c.entrants[0].open = func(ctx context.Context, srv *server, c *config) (*session, error) {
		s, err := openUntyped(ctx, srv, c)
		if err != nil {
			return nil, err
		}
		s.add = func(ctx context.Context, key string) (record, error) {
			old, err := s.load(ctx, key)
			return record{value: old.plus(1), version: old.version + 1}, err
		}
		return s, nil
	}
	if err := run(t.Context(), c, io.Discard); !strings.Contains(fmt.Sprint(err), "wrong or stale") {
		t.Errorf("the run returned %v", err)
	}
}
