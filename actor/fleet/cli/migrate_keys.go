package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store/engine"
)

// keyFlags are the fields whose keys migrate declares or drops.
type keyFlags struct{ index, unique, drop []keys.Field }

func (f *keyFlags) addTo(s *flag.FlagSet) {
	s.Func("index", "let programs list records by this `DEFINITION:FIELD`; may be repeated", addField(&f.index))
	s.Func("unique", "keep this `DEFINITION:FIELD` unique; may be repeated", addField(&f.unique))
	s.Func("drop-key", "remove the keys of this `DEFINITION:FIELD`; may be repeated", addField(&f.drop))
}

func addField(to *[]keys.Field) func(string) error {
	return func(text string) error {
		colon := strings.LastIndexByte(text, ':') // Only a definition can contain one.
		if colon < 0 {
			return errors.New("give DEFINITION:FIELD, as in user:email")
		}
		field := keys.Field{Definition: text[:colon], Name: text[colon+1:]}
		*to = append(*to, field)
		return field.Check()
	}
}

func (f *keyFlags) count() int { return len(f.index) + len(f.unique) + len(f.drop) }

// migrateKeys drops first, so that one command can turn a unique key into an index.
func (c *call) migrateKeys(ctx context.Context, eng engine.Engine) error {
	for _, field := range c.keys.drop {
		wasDeclared, err := keys.Drop(ctx, eng, field)
		if err != nil {
			return fmt.Errorf("drop the key %v: %w", field, err)
		}
		if !wasDeclared {
			c.note("The key %v was not declared.", field)
		}
	}
	for i, field := range append(c.keys.unique, c.keys.index...) {
		if err := keys.Declare(ctx, eng, keys.Request{Field: field, IsUnique: i < len(c.keys.unique)}); err != nil {
			return fmt.Errorf("declare the key %v: %w", field, err)
		}
		isUsed, err := keys.IsUsed(ctx, eng, field)
		if err != nil {
			return err
		}
		if !isUsed {
			c.note("Warning: no record has a key in %v. If some should, check the definition and the field's name in JSON.", field)
		}
	}
	return nil
}
