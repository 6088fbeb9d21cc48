//go:build extra

package roundtriptest

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// withIdleWorker runs a test on a simulated rqlite whose only worker has handled one job, a minute ago.
func withIdleWorker(t *testing.T, test func(*testing.T, *rqlitetest.Cluster), opts ...client.Option) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork())
		eng, err := client.Open(t.Context(), c.URLs(), append(opts, client.WithDialContext(c.DialContext))...)
		must(t, err)
		t.Cleanup(func() { must(t, eng.Close()) })
		worker := harness.Open(t, eng, fleet.WithLogger(slog.New(slog.NewTextHandler(failOnWrite{t}, &slog.HandlerOptions{Level: slog.LevelWarn}))))
		job := fleet.Job(worker, "job", func(context.Context, int) (int, error) { return 0, nil })
		harness.Run(t, worker)
		_, err = job.Call(t.Context(), "id", 0).Await(t.Context())
		must(t, err)
		time.Sleep(time.Minute)
		test(t, c)
	})
}

type failOnWrite struct{ t *testing.T }

func (w failOnWrite) Write(line []byte) (int, error) {
	w.t.Errorf("the worker has logged %s", line)
	return len(line), nil
}

func TestIdleWorkerAddsFewLogEntries(t *testing.T) {
	for name, opt := range map[string]client.Option{"with glances": nil, "without": client.WithRateLimit(50, 50)} {
		t.Run(name, func(t *testing.T) {
			withIdleWorker(t, func(t *testing.T, c *rqlitetest.Cluster) {
				before := c.Index()
				time.Sleep(time.Minute)
				entries := c.Index() - before
				if t.Logf("%d entries in a minute", entries); entries >= 40 {
					t.Error("want fewer than 40")
				}
			}, opt)
		})
	}
}

func TestStalePollIsNotTakenForARollback(t *testing.T) {
	withIdleWorker(t, func(t *testing.T, c *rqlitetest.Cluster) {
		isIdlePoll := func(r *rqlitetest.Request) bool {
			return strings.Contains(r.Query, "level=linearizable") && strings.Contains(string(r.Body), "is_stored")
		}
		edited := make(chan bool, 1)
		c.Inject(rqlitetest.Match{If: isIdlePoll, Times: 1}, rqlitetest.Edit(func(r *rqlitetest.Response) {
			before, after, isFound := strings.Cut(string(r.Body), `"values":[[1,`) // the highest sequence number
			r.Body = []byte(before + `"values":[[0,` + after)
			edited <- isFound
		}))
		time.Sleep(10 * time.Second)
		if len(edited) == 0 || !<-edited {
			t.Error("no poll was made stale")
		}
	})
}
