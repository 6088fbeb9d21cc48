package store

import (
	"fmt"
	"log/slog"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestJoinedRowsEqualOrdinaryOnes(t *testing.T) {
	t.Run("simulated", func(t *testing.T) { compareJoinedRows(t, rqlitetest.Start(t).URLs()) })
	t.Run("real", func(t *testing.T) {
		c, err := rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 1})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		compareJoinedRows(t, c.URLs())
	})
}

func compareJoinedRows(t *testing.T, urls []string) {
	requests := 0
	s, err := Open(t.Context(), client.Cluster(urls, client.WithLogger(slog.New(slog.DiscardHandler))), WithOnRequest(func(Request) { requests++ }))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	const ordinary = `('a',1,'t','d',2,3,'{"é":"\""}',NULL)`
	for name, c := range map[string]struct {
		rows     string
		requests int
	}{
		"no rows":        {ordinary + `) WHERE (false`, 1},
		"empty texts":    {`('',0,'','',0,0,'',0),('',0,'','',0,0,'',0),` + ordinary, 1},
		"one empty row":  {`('',NULL,'','',NULL,NULL,'',NULL)`, 1},
		"nulls":          {`(NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),` + ordinary + `,('b',-9223372036854775807,'t','d',2,3,NULL,70000)`, 1},
		"invalid UTF-8":  {`('c',1,'t','d',2,3,CAST(x'7be2' AS TEXT),NULL),('d',1,'t','d',2,3,CAST(x'82ac' AS TEXT),NULL)`, 1},
		"NUL in a text":  {ordinary + `,('c'||char(0)||'d',1,'t','d',2,3,'{}'||char(0),NULL)`, 1},
		"separator":      {ordinary + `,('c'||char(8),1,'t','d',2,3,'{}',NULL)`, 2},
		"not an integer": {ordinary + `,('c',1.5,'t','d','x',3,'{}',NULL)`, 2},
	} {
		sql := `WITH w(id,version,token,definition,created,moved,data,withheld) AS (SELECT * FROM (VALUES ` + c.rows + `)) SELECT * FROM w ORDER BY id DESC`
		stmts := []engine.Statement{{Name: "load", SQL: sql}, testkit.Statement(`SELECT 7 AS other`)}
		want, err := s.query(t.Context(), Linearizable, stmts)
		if err != nil {
			t.Fatal(err)
		}
		requests = 0
		got, err := s.queryJoined(t.Context(), Linearizable, minJoinedRows, stmts)
		if err != nil || fmt.Sprintf("%#v", allValues(got)) != fmt.Sprintf("%#v", allValues(want)) || !reflect.DeepEqual(got[0].Columns, want[0].Columns) || requests != c.requests {
			t.Errorf("%s: %d requests gave %v, %v; want %v", name, requests, got, err, want)
		}
	}
	compareGroupedLists(t, s, &requests)
}

func compareGroupedLists(t *testing.T, s *Store, requests *int) {
	const sql = `SELECT id,? AS definition_id,1 AS version,'' AS list,'' AS summary,2 AS created,3 AS moved,'t' AS token,'{}' AS data,NULL AS withheld` +
		` FROM (SELECT 'a' AS id UNION ALL SELECT 'b' UNION ALL SELECT 'c') WHERE id>? ORDER BY id DESC LIMIT ?`
	list := func(definition, after string, limit int64) engine.Statement {
		return engine.Statement{Name: listAndLoadName, SQL: sql, Args: []engine.Value{engine.Text(definition), engine.Text(after), engine.Int(limit)}}
	}
	for lastDefinition, wantRequests := range map[string]int{"z": 1, "z" + valueSeparator: 2} {
		stmts := []engine.Statement{list("w", "", 2), list("x", "", 3), testkit.Statement(`SELECT 7 AS other`), list("y", "c", 2), list(lastDefinition, "b", 2)}
		if groups := groupLists(stmts); !reflect.DeepEqual(groups, [][]int{{0, 3, 4}, {1}, {2}}) {
			t.Errorf("the groups are %v", groups)
		}
		want, err := s.query(t.Context(), Linearizable, stmts)
		if err != nil {
			t.Fatal(err)
		}
		*requests = 0
		got, err := s.queryJoined(t.Context(), Linearizable, minJoinedRows, stmts)
		hasSameRows := func(a, b engine.Result) bool { return slices.Equal(a.Values, b.Values) }
		if err != nil || !slices.EqualFunc(got, want, hasSameRows) || *requests != wantRequests {
			t.Errorf("%d requests gave %v, %v; want %v", *requests, got, err, want)
		}
	}
}

func allValues(results []engine.Result) (values []engine.Value) {
	for _, r := range results {
		values = append(values, r.Values...)
	}
	return values
}

func FuzzSplitColumns(f *testing.F) {
	for _, cell := range []string{"2\ba\b\x00\b1\b", "1099511627776\ba\b1", "-1\b\b", "0", ""} {
		f.Add(cell)
	}
	f.Fuzz(func(t *testing.T, cell string) {
		res, ok := splitColumns(engine.Text(cell), []resultColumn{{"id", false}, {"n", true}})
		if !ok {
			return
		}
		start := fmt.Sprint(res.Len(), valueSeparator)
		for i := range res.Len() {
			id, isText := res.Row(i)[0].Text()
			if !isText {
				id = joinedNull
			}
			start += id + valueSeparator
		}
		if !strings.HasPrefix(cell, start) || strings.Count(cell, valueSeparator) != 2*res.Len() {
			t.Errorf("got the rows %v", res.Values)
		}
	})
}
