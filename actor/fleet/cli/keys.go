package cli

import (
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/store"
)

// setKey returns only a usageError, because the parser would quote the key with any other.
func (f *flags) setKey(text string) error {
	q, isKey := oncall.ParseKey(text)
	if !isKey || f.definition != "" {
		return usageError("-key takes DEFINITION:FIELD=VALUE, once, and without -definition")
	}
	f.definition, f.labels = q.DefinitionID, append(f.labels, q.Labels...)
	return nil
}

// idToShow returns the argument of show, or the id of the record that has the key.
func (c *call) idToShow() (string, error) {
	switch {
	case !c.isGiven("key"):
		return c.args[0], nil
	case len(c.args) > 0:
		return "", usageError("give ID or -key, not both")
	}
	page, err := c.Store().Sync().List(c, store.ListQuery{DefinitionID: c.definition, Labels: c.labels, Limit: 2})
	switch {
	case err != nil:
		return "", err
	case len(page.Items) == 0:
		return "", fmt.Errorf("%w this key", errNoMatch)
	case len(page.Items) > 1:
		return "", usagef("several records have this key: use %s list -key", c.self)
	}
	return page.Items[0].ID, nil
}
