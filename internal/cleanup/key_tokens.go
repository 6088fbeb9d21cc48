package cleanup

import "context"

// KeyTokens returns the tokens and links of the Once keys under which events were sent to an execution.
func KeyTokens(ctx context.Context, db DB, id string) ([]string, error) {
	return findTokens(ctx, db, anyLinksOf, id)
}
