package cli

import (
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
)

// showList returns the command that prints a list.
func showList[R oncall.Row](l oncall.List[R]) func(*call) error {
	return func(c *call) error {
		_, err := printList(c, l)
		return err
	}
}

// printList returns the rows that it has printed.
func printList[R oncall.Row](c *call, l oncall.List[R]) ([]R, error) {
	rows, more, err := l.Read(c, c.Store().Sync(), oncall.Query{Definition: c.definition, Execution: c.exec, Limit: c.limit})
	switch {
	case err != nil:
		return nil, err
	case len(rows) == 0 && c.filtered():
		return nil, c.noneFound("Nothing matches the filter.")
	case len(rows) == 0:
		return nil, c.noneFound(l.Empty)
	case c.json:
		err = printEach(c, rows)
	default:
		tableOf("", l, rows).print(c.out)
	}
	if more {
		c.footer("These are the first %d: add -limit all.", len(rows))
	}
	return rows, err
}

func tableOf[R oncall.Row](indent string, l oncall.List[R], rows []R) *table {
	t := newTable(indent)
	for _, heading := range l.Headings {
		t.rows[0] = append(t.rows[0], strings.ToUpper(heading))
	}
	for _, row := range rows {
		cells := row.Cells()
		for i := range cells {
			cells[i] = line(strings.ReplaceAll(cells[i], "\n", " "), 100)
		}
		t.add(cells...)
	}
	return t
}
