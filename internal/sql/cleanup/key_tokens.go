package cleanup

import (
	"context"
	"slices"

	"github.com/quorate/quorate/internal/sql/plan"
)

// KeyTokens returns the tokens and links of the Once keys under which events were sent to an execution. The key with which it
// was enqueued is not among them: whoever used that again would start another execution.
func KeyTokens(ctx context.Context, db DB, id string) ([]string, error) {
	tokens, err := findTokens(ctx, db, anyLinksOf, id)
	return slices.DeleteFunc(tokens, plan.IsOfDefinition), err
}

// WithKeys returns those of some ids that have a Once key, some of them more than once.
func WithKeys(ctx context.Context, db DB, ids []string) (found []string, _ error) {
	rows, err := findLinks(ctx, db, anyLinksOf, ids)
	for _, row := range rows {
		found = append(found, row.Text(1))
	}
	return found, err
}
