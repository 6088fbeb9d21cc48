package cli

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/ops/fanout"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
)

// showChildren prints how many children have each status, and a few of them.
func (c *call) showChildren(id string, family fanout.Summary) {
	if len(family.Rows) == 0 {
		return
	}
	fmt.Fprintln(c.out, "\nChildren:", family.Line())
	if family.Partial {
		fmt.Fprintln(c.out, " ", family.Remark())
	}
	tree(family.Rows).print(c.out)
	if family.More {
		fmt.Fprintf(c.out, "  … and more: %s list -parent %s\n", c.self, quote(id))
	}
}

// tree returns a table of children, each with its own ones under it.
func tree(rows []fanout.Row) *table {
	t := newTable("  ", "ID", "DEFINITION", "STATUS", " MOVED", "OUTCOME OR ERROR")
	for _, r := range rows {
		branch := ""
		if r.Depth > 0 {
			branch = strings.Repeat("  ", r.Depth-1) + "└ "
		}
		t.add(branch+line(r.ID, idWidth), line(r.DefinitionID, 30), r.State(), words.Ago(r.MovedAt), errorLine(cmp.Or(r.Error, r.Outcome), 80))
	}
	return t
}
