package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// keyFlags are the keys that migrate declares or drops, and the one by which list and show select.
type keyFlags struct {
	index, unique, drop []oncall.KeyText
	filter              oncall.KeyText
}

func (f *keyFlags) addTo(s *flag.FlagSet) {
	s.Func("index", "let programs list records by this `DEFINITION:KEY`; may be repeated", addKey(&f.index))
	s.Func("unique", "keep this `DEFINITION:KEY` unique; may be repeated", addKey(&f.unique))
	s.Func("drop-key", "remove this `DEFINITION:KEY`; may be repeated", addKey(&f.drop))
}

func addKey(to *[]oncall.KeyText) func(string) error {
	return func(text string) error {
		if !strings.Contains(text, ":") {
			return errors.New("give DEFINITION:KEY, as in user:email or 'order:customer, placed desc'")
		}
		key, err := oncall.ParseKeyName(text)
		if err != nil {
			return err
		}
		*to = append(*to, key)
		return names.Check("definition", key.Definition, names.Longest)
	}
}

func (f *keyFlags) count() int { return len(f.index) + len(f.unique) + len(f.drop) }

// keyPlan is what migrate does to keys, in this order. One command can therefore turn a unique key into an index.
type keyPlan struct {
	drop           []keys.Field
	check, declare []keys.Request
}

// planKeys returns the keys to drop, check and declare. It changes no key, so a bad flag fails before any change.
func (c *call) planKeys(ctx context.Context, eng engine.Engine) (plan keyPlan, _ error) {
	// The store's warnings are discarded, because they would tell the user to run "quorate migrate".
	s, err := store.New(ctx, eng, store.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		return plan, err
	}
	defer s.Close()
	declared, err := keys.Declarations(ctx, eng)
	if err != nil {
		return plan, err
	}
	for _, text := range c.keys.drop {
		field, _, err := oncall.DeclaredKeys(declared).Find(text)
		if err != nil {
			return plan, err
		}
		plan.drop = append(plan.drop, field)
	}
	// Keys declared by release 0.14 may have missed some records, so they are checked even if no flag names them.
	for _, d := range declared {
		if d.IsReady && !d.IsChecked && !slices.Contains(plan.drop, d.Field) {
			plan.check = append(plan.check, keys.Request{Field: d.Field, IsUnique: d.IsUnique})
		}
	}
	for i, text := range slices.Concat(c.keys.unique, c.keys.index) {
		field, err := c.fieldToDeclare(ctx, s, declared, text)
		if err != nil {
			return plan, err
		}
		plan.declare = append(plan.declare, keys.Request{Field: field, IsUnique: i < len(c.keys.unique)})
	}
	return plan, nil
}

func (c *call) dropKeys(ctx context.Context, eng engine.Engine, fields []keys.Field) error {
	for _, field := range fields {
		wasDeclared, err := keys.Drop(ctx, eng, field)
		if err != nil {
			return fmt.Errorf("drop the key %s: %w", field.Argument(), err)
		}
		if !wasDeclared {
			c.note("The key %s was not declared.", field.Argument())
		}
	}
	return nil
}

func (c *call) declareKeys(ctx context.Context, eng engine.Engine, requests []keys.Request) error {
	for _, r := range requests {
		r.Progress = c.progressOfKey(r.Field)
		if err := keys.Declare(ctx, eng, r); err != nil {
			return fmt.Errorf("declare the key %s: %w", r.Field.Argument(), err)
		}
	}
	return nil
}

// fieldToDeclare resolves the text of -index or -unique to a key. The kinds (value types) of the key's parts come from an
// existing declaration, or else from the text, or else from the stored records.
func (c *call) fieldToDeclare(ctx context.Context, s *store.Store, declared oncall.DeclaredKeys, text oncall.KeyText) (keys.Field, error) {
	field, isDeclared, err := declared.Find(text)
	if isDeclared || err != nil {
		return field, err
	}
	sample, err := readSample(ctx, s, text.Definition)
	if err != nil {
		return field, err
	}
	if !text.Key.HasKinds() {
		if field.Name, err = sample.NameOf(text.Key); err != nil {
			return field, err
		}
	}
	if hasInferredKinds := field.Name != text.Key.String(); hasInferredKinds {
		c.note("Judging by %s, the key is %s.", number(len(sample), "record"), field.Argument())
	}
	return field, c.warnOfMissingFields(field, sample)
}

// warnOfMissingFields warns of each field of a key that no record of the sample has, since its name may be mistyped.
func (c *call) warnOfMissingFields(field keys.Field, sample keys.Sample) error {
	spec, err := field.Spec()
	if err != nil {
		return err
	}
	for _, p := range spec {
		if !sample.Has(p) {
			c.note("Warning: no recent record of %q has the field %s. If some should, check the definition and the field's name in JSON.", field.Definition, p.Name)
		}
	}
	return nil
}

// sampleSize is how many records are read for the kinds of a key.
const sampleSize = 500

// readSample takes the latest records, which are the likeliest to be of the program's present type.
func readSample(ctx context.Context, s *store.Store, definition string) (sample keys.Sample, _ error) {
	page, err := s.List(ctx, store.ListQuery{DefinitionID: definition, NewestFirst: true, Limit: sampleSize})
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, it := range page.Items {
		ids = append(ids, it.ID)
	}
	records, err := s.LoadMany(ctx, ids...)
	if err != nil && !errors.Is(err, store.ErrInvalidData) {
		return nil, err
	}
	for _, x := range records {
		if x != nil {
			sample = append(sample, x.Context.Raw())
		}
	}
	return sample, nil
}

// keyProgressEvery is the least time between two lines of progress.
const keyProgressEvery = 5 * time.Second

// progressOfKey returns a [keys.Request.Progress]. It prints whole lines, since migrate often writes to a deployment's log.
func (c *call) progressOfKey(field keys.Field) func(records int) {
	last := time.Now()
	return func(records int) {
		if time.Since(last) >= keyProgressEvery {
			last = time.Now()
			c.note("The key %s covers %s so far.", field.Argument(), number(records, "record"))
		}
	}
}
