package client_test

import (
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store/engine"
)

// readAcrossPause pauses the leader until its successor has inserted a row into t and has created the table "later".
// It then starts the reads, and resumes the old leader while they are waiting for it.
func readAcrossPause(t *testing.T, c *rqlitetest.Cluster, writer *client.Engine, reads ...func()) {
	t.Helper()
	c.SetLatency(time.Millisecond, time.Millisecond) // so that all reads arrive before the first is answered
	old := c.Leader()
	old.Pause()
	if err := writer.Define(t.Context(), []string{`INSERT OR IGNORE INTO t(id) VALUES('a')`, `CREATE TABLE IF NOT EXISTS later AS SELECT * FROM t`}); err != nil {
		t.Fatal(err)
	}
	var reading sync.WaitGroup
	for _, read := range reads {
		reading.Go(read)
	}
	time.Sleep(100 * time.Millisecond)
	old.ResumeStale(60 * time.Millisecond)
	reading.Wait()
}

func TestPausedLeaderMisleadsAPlainClientOnlyOnRequest(t *testing.T) {
	for _, countsOldAcks := range []bool{false, true} {
		inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, writer *client.Engine) {
			hidden.Of(c.Leader()).Store(countsOldAcks)
			plain := c.Client()
			defer plain.CloseIdleConnections()
			readAcrossPause(t, c, writer, func() {
				resp, err := plain.Get(c.URL(0) + "/db/query?level=linearizable&q=SELECT+count(*)+FROM+t")
				if err != nil {
					t.Error(err)
					return
				}
				defer resp.Body.Close()
				body, err := io.ReadAll(resp.Body)
				if isStale := strings.Contains(string(body), "[[0]]"); err != nil || isStale != countsOldAcks {
					t.Errorf("with the fault set to %v: %s, %v", countsOldAcks, body, err)
				}
			})
		})
	}
}

func TestNoReadIsStaleAfterAPauseOfTheLeader(t *testing.T) {
	for name, openReader := range map[string]func(*testing.T, *rqlitetest.Cluster) *client.Engine{
		"default":                  func(t *testing.T, c *rqlitetest.Cluster) *client.Engine { return open(t, c) },
		"strong":                   func(t *testing.T, c *rqlitetest.Cluster) *client.Engine { return open(t, c, client.WithStrongReads()) },
		"strong behind a balancer": balancer{nodes: []int{1, 0, 2, 0}, opt: client.WithStrongReads()}.open,
	} {
		for _, table := range []string{"t", "later"} {
			t.Run(name+"/"+table, func(t *testing.T) {
				inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, writer *client.Engine) {
					hidden.Of(c.Leader()).Store(true)
					reader := openReader(t, c)
					read := func() {
						results, err := reader.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT id FROM " + table}})
						if err != nil || results[0].Len() != 1 {
							t.Errorf("got %v, %v, want the acknowledged row", results, err)
						}
					}
					readAcrossPause(t, c, writer, read, read, read, read, read, read)
				})
			})
		}
	}
}

func TestRequestsOfAnIdleClient(t *testing.T) {
	query := func(level engine.Consistency) func(*testing.T, *client.Engine) error {
		return func(t *testing.T, e *client.Engine) error {
			_, err := e.Query(t.Context(), level, selectOne)
			return err
		}
	}
	for name, tc := range map[string]struct {
		opt                  client.Option
		call                 func(*testing.T, *client.Engine) error
		requests, logEntries uint64
	}{
		"linearizable":         {nil, query(engine.Linearizable), 2, 0},
		"with one connection":  {client.WithMaxConns(1), query(engine.Linearizable), 2, 0},
		"weak":                 {nil, query(engine.Weak), 1, 0},
		"ping":                 {nil, func(t *testing.T, e *client.Engine) error { return e.Ping(t.Context()) }, 1, 0},
		"strong":               {client.WithStrongReads(), query(engine.Linearizable), 1, 1},
		"weak with the option": {client.WithStrongReads(), query(engine.Weak), 1, 0},
	} {
		inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
			e := open(t, c, tc.opt)
			time.Sleep(time.Second)
			sent, index := e.Stats().Requests, c.Index()
			err := tc.call(t, e)
			sent, index = e.Stats().Requests-sent, c.Index()-index
			if err != nil || sent != tc.requests || index != tc.logEntries {
				t.Errorf("%s: %d requests and %d log entries, want %d and %d: %v", name, sent, index, tc.requests, tc.logEntries, err)
			}
		}, rqlitetest.Latency(time.Millisecond, time.Millisecond))
	}
}

func TestRealClusterCancelsAnEndlessStrongRead(t *testing.T) {
	_, e := realCluster(t, client.WithStrongReads(), client.WithAttemptTimeout(4*time.Second))
	ctx := within(t, time.Minute)
	endless := []engine.Statement{{SQL: `WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i FROM r) SELECT count(*) FROM r`}}
	if _, err := e.Query(ctx, engine.Linearizable, endless); err == nil || !strings.Contains(err.Error(), "query timeout") {
		t.Errorf("got %v, want the node to cancel the query", err)
	}
	_, err := e.Query(ctx, engine.Linearizable, append(endless, selectOne...))
	wantKinds(t, err, engine.ErrUnavailable, engine.ErrNotApplied)
	if err := e.Define(ctx, []string{schema}); err != nil {
		t.Errorf("a write after the query: %v", err)
	}
}
