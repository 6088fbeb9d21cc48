package bounds

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const sortStep = "USE TEMP B-TREE"

// sameWork removes differences between releases of SQLite that do not change a bound. Both indexes find an execution by its id.
var sameWork = strings.NewReplacer(
	" EXISTS ", " ",
	" EXISTS\n", "\n",
	"COVERING INDEX quorate_executions_definition_list (definition_id=? AND quorate_list=? AND id=?)", "INDEX sqlite_autoindex_executions_1 (id=?)",
)

// samples holds a statement for each text.
type samples map[string]engine.Statement

// explainer returns the steps of each statement's plan.
type explainer func([]engine.Statement) [][]string

// plans returns, for each text, how it reads tables and where it sorts. Releases of SQLite word the other steps differently,
// and some turn EXISTS into a join, which moves its step. So the steps are in alphabetical order.
func (s samples) plans(explain explainer) map[string]string {
	plans := make(map[string]string)
	for stmts := range slices.Chunk(slices.Collect(maps.Values(s)), 100) {
		for i, steps := range explain(stmts) {
			var kept []string
			for _, step := range steps {
				if strings.HasPrefix(step, "SEARCH ") || strings.HasPrefix(step, "SCAN ") || strings.HasPrefix(step, sortStep) {
					kept = append(kept, "\t"+sameWork.Replace(step+"\n"))
				}
			}
			slices.Sort(kept)
			plans[stmts[i].SQL] = strings.Join(kept, "")
		}
	}
	return plans
}

// isCoveredBy reports whether a plan has the steps of the measured one. It may omit sorts, because some releases of
// SQLite see that an index already gives the order.
func isCoveredBy(plan, measured string) bool {
	for step := range strings.Lines(measured) {
		rest, hasStep := strings.CutPrefix(plan, step)
		if !hasStep && !strings.Contains(step, sortStep) {
			return false
		}
		plan = rest
	}
	return plan == ""
}

func explainWith(ctx context.Context, send request) explainer {
	return func(stmts []engine.Statement) (plans [][]string) {
		// EXPLAIN alone does not notice that the schema has changed. So a statement that does comes first.
		asked := []engine.Statement{{SQL: `SELECT version AS version FROM quorate_schema`, Returning: true}}
		for _, st := range stmts {
			asked = append(asked, engine.Statement{SQL: `EXPLAIN QUERY PLAN ` + st.SQL, Args: st.Args, Returning: true})
		}
		for _, result := range must(send(ctx, asked))[1:] {
			var steps []string
			for _, row := range query.RowsOf(result) {
				steps = append(steps, row.Text(3))
			}
			plans = append(plans, steps)
		}
		return plans
	}
}

// explainWrites asks a node's connection for writes. rqlite 8 refuses the EXPLAIN of a write as a query, and returns no
// rows for it as a write. But if a text begins with a write that has RETURNING, it returns the rows of the last statement.
func explainWrites(ctx context.Context, nodeURL string) explainer {
	const emptyWrite = `DELETE FROM quorate_schema WHERE false`
	return func(stmts []engine.Statement) (plans [][]string) {
		asked := [][]any{{emptyWrite}} // to notice a new schema
		for _, st := range stmts {
			withArgs := []any{emptyWrite + ` RETURNING 1; EXPLAIN QUERY PLAN ` + st.SQL}
			for _, arg := range st.Args {
				withArgs = append(withArgs, plannedWith(arg))
			}
			asked = append(asked, withArgs)
		}
		req := must(http.NewRequestWithContext(ctx, http.MethodPost, nodeURL+"/db/execute", bytes.NewReader(must(json.Marshal(asked)))))
		resp := must(http.DefaultClient.Do(req))
		defer resp.Body.Close()
		var reply struct {
			Results []struct {
				Error  string
				Values [][]any
			}
		}
		if err := json.NewDecoder(resp.Body).Decode(&reply); err != nil {
			panic(err)
		}
		for _, result := range reply.Results[1:len(asked)] {
			if result.Error != "" {
				panic(result.Error)
			}
			var steps []string
			for _, row := range result.Values {
				steps = append(steps, row[3].(string))
			}
			plans = append(plans, steps)
		}
		return plans
	}
}

// plannedWith returns an argument for JSON. Only integers and texts, as of LIMIT and GLOB, can change a plan.
func plannedWith(arg engine.Value) any {
	if n, ok := arg.Int(); ok {
		return n
	}
	if text, ok := arg.Text(); ok {
		return text
	}
	return nil
}
