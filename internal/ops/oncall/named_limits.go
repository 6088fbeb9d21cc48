package oncall

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// NamedLimits lists the numbers of the limits that have a name: first those of the program, and then what was set.
var NamedLimits = List[NamedLimit]{
	Title: "Named limits", Empty: "No worker has used a limit with a name within a week.",
	About:    "A group goes by what was set for it, or else by what was set for all groups, or else by the program.",
	Headings: []string{"Limit", "Group", "Numbers", "From"},
	read:     namedLimits,
}

// NamedLimit is numbers of a named limit.
type NamedLimit struct {
	// Group is empty if the numbers are for all groups.
	Name, Group string
	Numbers     record.LimitNumbers
	// Definitions are those that use the limit. They are nil if the numbers were set at run time.
	Definitions []string `json:",omitempty"`
	// Err is why the row cannot be read.
	Err string `json:",omitempty"`
}

// Cells implements [Row].
func (l NamedLimit) Cells() []string {
	group, numbers, from := l.Group, l.Numbers.String(), "a setting"
	if group == "" {
		group = "(all)"
	}
	if l.Err != "" {
		numbers = "unreadable: " + l.Err
	}
	if l.Definitions != nil {
		from = "the program, for " + strings.Join(l.Definitions, ", ")
	}
	return []string{l.Name, group, numbers, from}
}

const (
	namedSQL    = `SELECT name,group_id,ledger FROM quorate_permits WHERE definition_id=?1`
	usesSQL     = namedSQL + ` AND until>?2 ORDER BY name,group_id`
	settingsSQL = namedSQL + ` ORDER BY name,group_id LIMIT ?2`
)

func namedLimits(ctx context.Context, s *store.Store, q Query) (found []NamedLimit, _ error) {
	uses, err := queryOptional(ctx, s, "quorate_permits", usesSQL, engine.Text(record.LimitUses), engine.Now(0))
	if err != nil {
		return nil, err
	}
	for _, row := range uses {
		l := namedLimitIn(row.Text(0), row)
		last := len(found) - 1
		if last < 0 || found[last].Name != l.Name || found[last].Numbers != l.Numbers {
			found = append(found, l)
			last++
		}
		found[last].Definitions = append(found[last].Definitions, row.Text(1))
	}
	settings, err := queryOptional(ctx, s, "quorate_permits", settingsSQL, engine.Text(record.LimitSettings), engine.Int(int64(q.Limit)))
	for _, row := range settings {
		l := namedLimitIn(record.LimitOfSetting(row.Text(0)), row)
		l.Group = row.Text(1)
		found = append(found, l)
	}
	return found, err
}

func namedLimitIn(name string, row query.Row) NamedLimit {
	l := NamedLimit{Name: name}
	if err := json.Unmarshal([]byte(row.Text(2)), &l.Numbers); err != nil {
		l.Err = err.Error()
	}
	return l
}
