package client_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store/engine"
)

// The client condenses a statement only if it says how many rows it has. Both ways store the same.
func TestCondensedRowsKeepTheirValues(t *testing.T) {
	values := []engine.Value{
		engine.Null(), engine.Int(math.MinInt64), engine.Int(math.MaxInt64), engine.Int(1), engine.Float(1), engine.Text("1"), engine.Blob("1"), engine.Text("?'"),
	}
	test := func(t *testing.T, e *client.Engine) {
		if err := e.Define(t.Context(), []string{"CREATE TABLE condensed(a,b TEXT,c INTEGER)"}); err != nil {
			t.Fatal(err)
		}
		const rows = 20
		random := rand.New(rand.NewPCG(1, 2))
		for range 10 {
			bound := engine.Statement{Returning: true, SQL: "WITH w(a,b,c) AS (VALUES (?,?,?)" + strings.Repeat(",(?,?,?)", rows-1) +
				") INSERT INTO condensed SELECT a,b,c FROM w WHERE true RETURNING quote(a)||'|'||quote(b)||'|'||quote(c) AS v"}
			for range 3 * rows {
				bound.Args = append(bound.Args, values[random.IntN(len(values))])
			}
			condensed := bound
			condensed.Rows = rows
			res, err := e.Exec(t.Context(), []engine.Statement{bound, condensed})
			if err != nil || res[0].Len() != rows || !slices.Equal(res[0].Values, res[1].Values) {
				t.Fatalf("%v, %v", res, err)
			}
		}
	}
	t.Run("double", func(t *testing.T) {
		inBubble(t, func(t *testing.T, _ *rqlitetest.Cluster, e *client.Engine) { test(t, e) })
	})
	t.Run("real", func(t *testing.T) {
		_, e := realCluster(t)
		test(t, e)
	})
}
