package client_test

import (
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// noteSettings makes each node store the settings of the connection that it writes with.
var noteSettings = []engine.Statement{
	{SQL: `CREATE TABLE IF NOT EXISTS settings(id INTEGER PRIMARY KEY,tuned)`},
	{SQL: `REPLACE INTO settings SELECT 1,temp_store=2 AND cache_size=-65536 FROM pragma_temp_store,pragma_cache_size`},
}

func isTuned(t *testing.T, e *client.Engine) bool {
	t.Helper()
	if _, err := e.Exec(t.Context(), noteSettings); err != nil {
		t.Fatal(err)
	}
	rows, err := e.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: `SELECT tuned FROM settings`}})
	if err != nil {
		t.Fatal(err)
	}
	return rows[0].Row(0)[0] == engine.Int(1)
}

func TestNodeTuningOutlastsTheLossOfTheSettingsAndAnOutage(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, plain *client.Engine) {
		if isTuned(t, plain) {
			t.Fatal("tuned without the option")
		}
		e := open(t, c, client.WithNodeTuning())
		if !isTuned(t, plain) {
			t.Fatal("not tuned when Open has returned")
		}
		if _, err := c.Exec(t.Context(), "PRAGMA cache_size=-2000"); err != nil || isTuned(t, plain) {
			t.Fatal("the settings were not lost:", err)
		}
		c.LoseLeader(90 * time.Second)
		time.Sleep(3 * time.Minute)
		if !isTuned(t, plain) {
			t.Error("not tuned again")
		}
		e.Close()
		plain.Close()
		synctest.Wait()
		c.ResetLog()
		if time.Sleep(3 * time.Minute); len(c.Log()) > 0 {
			t.Error("requests after Close:", describe(c.Log()))
		}
	})
}

func TestNodeTuningThatIsRefusedEndsTheOpening(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, rqlitetest.Unauthorized())
		_, err := client.Open(t.Context(), c.URLs(), client.WithDialContext(c.DialContext), client.WithNodeTuning())
		wantKinds(t, err, engine.ErrUnauthorized)
	})
}

// rqlite 10.11.2 allows neither setting. It reports an error for each.
func TestNodeTuningThatRqliteDoesNotAllowIsReportedOnceAndGivenUp(t *testing.T) {
	for name, isUpgradedLater := range map[string]bool{"at the start": false, "after an upgrade": true} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
				upgrade := func() {
					c.ResetLog()
					c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute},
						rqlitetest.Respond(http.StatusOK, "application/json", `{"results":[{"error":"not authorized"},{"error":"not authorized"}]}`))
				}
				if !isUpgradedLater {
					upgrade()
				}
				var log testkit.Buffer
				open(t, c, client.WithNodeTuning(), client.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
				if isUpgradedLater {
					upgrade()
				}
				time.Sleep(5 * time.Minute)
				if n := requests(c, rqlitetest.KindExecute); n != 1 || strings.Count(log.String(), "WithNodeTuning") != 1 {
					t.Errorf("%d writes, and the log:\n%s", n, log.String())
				}
			})
		})
	}
}

func TestRealClusterIsTunedOnItsFollowersToo(t *testing.T) {
	c, e := realCluster(t, client.WithNodeTuning())
	leader, err := c.Leader(t.Context())
	if err != nil || !isTuned(t, e) {
		t.Fatal("the leader is not tuned:", err)
	}
	if err := c.Stop(leader); err != nil {
		t.Fatal(err)
	}
	if err := e.Define(t.Context(), []string{schema}); err != nil || !isTuned(t, e) { // Define finds the next leader
		t.Error("the next leader is not tuned:", err)
	}
}
