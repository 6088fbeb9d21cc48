package tables

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store/engine"
)

// declarationChecks are the rules of a database in which something is declared.
func declarationChecks(ctx context.Context, eng engine.Engine) (rules []Check, _ error) {
	for _, set := range declared.All {
		definitions, err := set.Definitions(ctx, eng)
		if err != nil {
			return nil, fmt.Errorf("check the declarations: %w", err)
		}
		var bare []string
		for _, d := range definitions {
			if !d.HasTriggers {
				bare = append(bare, strconv.Quote(d.ID))
			}
		}
		if len(definitions) > 0 {
			what := fmt.Sprintf("the definitions in %s have their triggers", set.List)
			cause := "The triggers are missing or disabled, so they miss the writes to " + strings.Join(bare, ", ") + ". Declare again with quorate migrate -unique, -index or -watch."
			rules = append(rules, Check{what, fmt.Sprint("SELECT ", len(bare)), cause, false})
		}
	}
	ofKeys, err := keyChecks(ctx, eng)
	return append(rules, ofKeys...), err
}

func keyChecks(ctx context.Context, eng engine.Engine) (rules []Check, _ error) {
	ruleNames := [keys.Forms]string{keys.Plain: "keys belong to executions", keys.Sorted: "sorted keys belong to executions"}
	for form := range keys.Forms {
		exists, err := form.Set().Exists(ctx, eng)
		if err != nil {
			return nil, err
		}
		if exists {
			table := form.Table()
			sql := `SELECT count(*) AS n FROM ` + table + ` k WHERE (SELECT 1 FROM executions e WHERE e.id=k.execution_id LIMIT 1) IS NULL`
			rules = append(rules, Check{ruleNames[form], sql, fmt.Sprintf(causeLeftKeys, table), false})
		}
	}
	if len(rules) == 0 {
		return nil, nil
	}
	all, err := keys.Declarations(ctx, eng)
	return append(progressChecks(all), rules...), err
}

// progressChecks returns the checks that every declared key is fully built, and has been checked. The violations are
// counted here, so each check's SQL only selects a constant.
func progressChecks(all []keys.Declaration) []Check {
	var unfinished []string
	unchecked := 0
	for _, d := range all {
		flag := "-index "
		if d.IsUnique {
			flag = "-unique "
		}
		if !d.IsReady {
			unfinished = append(unfinished, flag+d.Field.Argument())
		} else if !d.IsChecked {
			unchecked++
		}
	}
	return []Check{
		{"declared keys are complete", fmt.Sprint("SELECT ", len(unfinished)), causeUnfinishedKeys + strings.Join(unfinished, " "), false},
		{"declared keys have been checked", fmt.Sprint("SELECT ", unchecked), causeUncheckedKeys, true},
	}
}

const (
	causeUnfinishedKeys = "Some records lack their keys, or may have wrong ones. Unless a process is declaring them now, run as the tables' owner:\n" +
		"  quorate migrate "
	causeUncheckedKeys = "A key that release 0.14 has declared may miss the records that spell its field in another case. Run as the tables' owner:\n" +
		"  quorate migrate"
	causeLeftKeys = "Executions were deleted while the triggers were missing or disabled. Run:\n" +
		"  DELETE FROM %s WHERE execution_id NOT IN (SELECT id FROM executions)"
)
