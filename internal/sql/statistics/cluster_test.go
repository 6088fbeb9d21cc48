package statistics_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/sql/statistics"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// ask sends statements to one node, and returns the rows of the last.
func ask(url string, stmts ...string) string {
	answer := must(http.Post(url, "application/json", strings.NewReader(string(must(json.Marshal(stmts))))))
	defer answer.Body.Close()
	var body struct {
		Results []struct {
			Values json.RawMessage
			Error  string
		}
	}
	check(json.NewDecoder(answer.Body).Decode(&body))
	last := body.Results[len(body.Results)-1]
	return string(last.Values) + last.Error
}

// rqlite writes on a connection of its own, and each node has its own statistics.
func TestEachNodeOfRqliteForgetsThem(t *testing.T) {
	testkit.LongOnly(t)
	cluster := must(rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 3}))
	defer func() { check(cluster.Close()) }()
	eng := must(client.Cluster(cluster.URLs())(t.Context()))
	defer func() { check(eng.Close()) }()
	createTables(t, eng)
	fill(t, eng, 1)

	// A request with a write in it runs on that connection.
	planOfWriter := func() string {
		return ask(cluster.URLs()[0]+"/db/request", `DELETE FROM orders WHERE id=''`, `EXPLAIN QUERY PLAN SELECT event FROM quorate_inbox WHERE seq IN (SELECT value FROM json_each('[1,2]'))`)
	}
	exec(t, eng, "PRAGMA optimize=0x10002")
	if plan := planOfWriter(); !strings.Contains(plan, "SCAN quorate_inbox") {
		t.Fatalf("the statistics do not mislead: %s", plan)
	}
	check(statistics.Remove(t.Context(), eng, true))
	if plan := planOfWriter(); !strings.Contains(plan, "SEARCH quorate_inbox") {
		t.Errorf("the plan is %s", plan)
	}
	for _, node := range cluster.URLs() {
		// It ends when the node has caught up, or else with the test's time.
		for ask(node+"/db/query?level=none", `SELECT DISTINCT tbl FROM sqlite_stat1`) != `[["orders"]]` {
			time.Sleep(10 * time.Millisecond)
		}
	}
}
