package cleanup

import "context"

// KeyTokens returns the tokens and links of the Once keys under which events were sent to an execution.
func KeyTokens(ctx context.Context, db DB, id string) ([]string, error) {
	return findTokens(ctx, db, anyLinksOf, id)
}

// WithKeys returns those of some ids that have a Once key, some of them more than once.
func WithKeys(ctx context.Context, db DB, ids []string) (found []string, _ error) {
	rows, err := findLinks(ctx, db, anyLinksOf, ids)
	for _, row := range rows {
		found = append(found, row.Text(1))
	}
	return found, err
}
