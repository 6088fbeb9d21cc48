package plan_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

func sendOf(events int) []*plan.Write {
	sends := slices.Repeat([]plan.Send{{Definition: "d", ID: "a", Event: "{}"}}, events)
	return []*plan.Write{{Kind: plan.KindSend, Token: "token", Plain: &plan.Plain{Sends: sends}}}
}

func TestPostgresIsOptimisticOnlyIfTheEngineChecksCounts(t *testing.T) {
	for _, counts := range []bool{false, true} {
		traits := engine.Traits{Dialect: engine.PostgreSQL, MaxParams: 100, RowsPerStatement: 64, Counts: counts}
		if got := plan.Build(sendOf(1), &traits, 0, false, plan.Request{}).IsPostgresOptimistic(); got != counts {
			t.Errorf("%+v: the plan is optimistic: %t", traits, got)
		}
	}
}

func TestArraysNeedTheTraitAndSeveralRows(t *testing.T) {
	for _, rows := range []int{1, 64} {
		for _, arrays := range []bool{false, true} {
			traits := engine.Traits{Dialect: engine.PostgreSQL, MaxParams: 100, RowsPerStatement: rows, Counts: true, Arrays: arrays}
			stmts := plan.Build(sendOf(5), &traits, 0, false, plan.Request{}).Statements
			got := slices.ContainsFunc(stmts, func(st engine.Statement) bool { return st.Arrays })
			if want := arrays && rows > 1; got != want {
				t.Errorf("%+v: the plan has arrays: %t", traits, got)
			}
		}
	}
}

// A server may not return the rows of a SELECT in a write. Without a token, though, there is no row to count.
func TestOnlyAnEmbeddedEngineSelectsWhetherTheExecutionIsStored(t *testing.T) {
	for _, rows := range []int{1, 64} {
		for isEmbedded, want := range map[bool]string{false: "UPDATE", true: "SELECT"} {
			traits := engine.Traits{MaxParams: 100, RowsPerStatement: rows, Embedded: isEmbedded}
			writes := sendOf(1)
			writes[0].IsLocal = true
			p := plan.Build(writes, &traits, 0, false, plan.Request{})
			at := slices.Index(names(p), "unstored")
			if at < 0 || !strings.HasPrefix(p.Statements[at].SQL, want) {
				t.Errorf("%+v: the plan lacks the %s: %v", traits, want, p.Statements)
			}
		}
	}
}
