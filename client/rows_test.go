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

// The client packs a statement only if it says how many rows it has. Both ways store the same.
func TestPackedRowsKeepTheirValues(t *testing.T) {
	numbers := []engine.Value{engine.Null(), engine.Int(math.MinInt64), engine.Int(math.MaxInt64), engine.Int(1)}
	short := []engine.Value{engine.Null(), engine.Text(""), engine.Text("1"), engine.Text("?'"), engine.Text(`[1, "\u0000\ud800"]`), engine.Text("\n\x01\x7f\u2028😀\ufeff")}
	long := append(slices.Clone(short), engine.Text(strings.Repeat("é\"", 100)))
	kinds := [][]engine.Value{
		numbers, short, long, {engine.Text("a\x00b"), engine.Text("\x00")}, {engine.Text("same")}, slices.Concat(numbers, short),
		slices.Concat(numbers, long), {engine.Float(1), engine.Blob("1")},
	}
	test := func(t *testing.T, e *client.Engine) {
		if err := e.Define(t.Context(), []string{"CREATE TABLE packed(a,b TEXT,c INTEGER)"}); err != nil {
			t.Fatal(err)
		}
		const rows = 20
		random := rand.New(rand.NewPCG(1, 2))
		for i := range 3 * len(kinds) {
			bound := engine.Statement{Returning: true, SQL: "WITH w(a,b,c) AS (VALUES (?,?,?)" + strings.Repeat(",(?,?,?)", rows-1) +
				") INSERT INTO packed SELECT a,b,c FROM w WHERE a IS NOT 1 OR b IS NOT 1 RETURNING typeof(a)||hex(a)||typeof(b)||hex(b)||typeof(c)||hex(c) AS v"}
			columns := [3][]engine.Value{kinds[random.IntN(6)], kinds[random.IntN(6)], kinds[random.IntN(6)]}
			columns[i%3] = kinds[i/3]
			for j := range 3 * rows {
				bound.Args = append(bound.Args, columns[j%3][random.IntN(len(columns[j%3]))])
			}
			packed := bound
			packed.Rows = rows
			// Older servers accept RETURNING only alone.
			want, wantErr := e.Exec(t.Context(), []engine.Statement{bound})
			got, err := e.Exec(t.Context(), []engine.Statement{packed})
			if wantErr != nil || err != nil || want[0].Len() < rows/2 || !slices.Equal(got[0].Values, want[0].Values) {
				t.Fatalf("%v, %v, want %v, %v", got, err, want, wantErr)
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
