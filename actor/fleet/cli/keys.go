package cli

import (
	"errors"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// setKey returns only a usageError, because the parser would quote the key with any other.
func (f *flags) setKey(text string) error {
	key, err := oncall.ParseKeyText(text)
	if key.Definition == "" && err == nil || f.definition != "" {
		return usageError("-key takes DEFINITION:KEY=VALUE, once, and without -definition")
	}
	if err != nil {
		return usagef("-key takes DEFINITION:KEY=VALUE: %v", err)
	}
	f.definition, f.keys.filter = key.Definition, key
	return nil
}

// selectKey turns -key into a label filter. It is separate from setKey, because it reads the declared keys from the database.
func (c *call) selectKey() error {
	if !c.isGiven("key") {
		return nil
	}
	ready, err := oncall.ReadyKeys(c, c.Store().Sync().Engine())
	if err != nil {
		return err
	}
	field, isDeclared, err := ready.Find(c.keys.filter)
	if err != nil {
		return err
	}
	if !isDeclared {
		return &keys.UndeclaredError{Field: field}
	}
	q, err := oncall.KeyFilter{Field: field, Values: c.keys.filter.Values}.Query()
	c.labels = append(q.Labels, c.labels...)
	return err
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

// keysOf maps the name of each key of a record to its values, written as -key takes them. A key with a slice has one
// entry for each element, and the entries are joined with " | ".
func (c *call) keysOf(id string) (map[string]string, error) {
	ready, err := oncall.ReadyKeys(c, c.Store().Sync().Engine())
	if len(ready) == 0 || err != nil {
		return nil, err
	}
	x, err := c.Store().Sync().Load(c, id)
	if errors.Is(err, store.ErrNotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	found := make(map[string]string)
	for _, key := range ready.In(x) {
		if _, isRepeated := found[key.Name]; isRepeated {
			found[key.Name] += " | "
		}
		found[key.Name] += oncall.FilterBy(key.Field, key.Values...).Values
	}
	return found, nil
}
