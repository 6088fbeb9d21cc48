package oncall

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// NamedLimits lists the numbers of the limits that have a name: first those of the program, and then what was set.
var NamedLimits = List[NamedLimit]{
	Title: "Named limits", Empty: "No worker has used a limit with a name within a week.",
	About:    "A setting for one group overrides a setting for all groups, which overrides the limit in the program.",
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

func namedLimits(ctx context.Context, s *store.Store, q Query) (found []NamedLimit, _ error) {
	uses, err := tables.Permits{Store: s}.ListUses(ctx)
	if err != nil {
		return nil, err
	}
	for _, row := range uses {
		l := namedLimitIn(row.Name, row)
		last := len(found) - 1
		if last < 0 || found[last].Name != l.Name || found[last].Numbers != l.Numbers {
			found = append(found, l)
			last++
		}
		found[last].Definitions = append(found[last].Definitions, row.Group)
	}
	settings, err := tables.Permits{Store: s}.ListSettings(ctx, q.Limit)
	for _, row := range settings {
		l := namedLimitIn(record.LimitOfSetting(row.Name), row)
		l.Group = row.Group
		found = append(found, l)
	}
	return found, err
}

func namedLimitIn(name string, row tables.PermitRow) NamedLimit {
	l := NamedLimit{Name: name}
	if err := json.Unmarshal([]byte(row.Ledger), &l.Numbers); err != nil {
		l.Err = err.Error()
	}
	return l
}
