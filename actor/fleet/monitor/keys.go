package monitor

import (
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// In an address, a key is a label whose name has [keys.LabelPrefix] and whose value is [oncall.KeyFilter.Values].

// addressOf returns the values that select the list of a filter's records.
func addressOf(f oncall.KeyFilter) url.Values {
	return url.Values{"view": {"executions"}, "definition": {f.Field.Definition}, "label": {labelFilter(keys.LabelPrefix+f.Field.Name, f.Values)}}
}

func linkToRecords(f oncall.KeyFilter) template.URL { return template.URL("?" + addressOf(f).Encode()) }

// encodeKeys rewrites, in place, each label that filters by a key, from its form in a URL to the form that a
// [store.ListQuery] takes. It refuses a key whose fields are hidden from the user.
func (r *request) encodeKeys(labels []store.Label) error {
	for i, label := range labels {
		name, isKey := strings.CutPrefix(label.Name, keys.LabelPrefix)
		if !isKey {
			continue
		}
		f := oncall.KeyFilter{Field: keys.Field{Definition: r.Get("definition"), Name: name}, Values: label.Value}
		q, err := f.Query()
		if err != nil {
			return err
		}
		if !r.maySelectBy(f) {
			return &refusal{http.StatusForbidden, "The fields of this key are hidden from you, so you cannot filter by it."}
		}
		labels[i] = q.Labels[0]
	}
	return nil
}

// maySelectBy reports whether the user may see the fields of a valid filter. It asks about an invented record, because
// an answer that depended on a stored one would tell that the record exists.
func (r *request) maySelectBy(f oncall.KeyFilter) bool {
	lookup, _ := f.Lookup()
	example := lookup.Example()
	return showsKey(f.Field, example, r.h.data(r.Request, f.Field.Definition, example))
}

// showsKey reports whether the user can see all values of the key f. context is a record's stored JSON, and shown is the
// part of that JSON that the user may see.
func showsKey(f keys.Field, context, shown string) bool {
	if shown == context {
		return true
	}
	object, err := store.ParseObject(shown)
	if err != nil {
		return false
	}
	if f.Form() == keys.Plain { // A plain key prefers the JSON member with exactly its name, whereas the parts below ignore case.
		storedKey, _ := f.In(context)
		shownKey, _ := f.In(object.Raw())
		return slices.Equal(shownKey, storedKey)
	}
	spec, _ := f.Spec() // If this fails, no record has such a key, so there is nothing to hide.
	isHidden := func(p keys.Part) bool {
		return p.In(object.Raw()) == "null" || !slices.Equal(p.TextsIn(object.Raw()), p.TextsIn(context))
	}
	return !slices.ContainsFunc(spec, isHidden)
}

// shownKey is a key on a record's page.
type shownKey struct {
	Name string
	// Each of Values leads to the records that share it and the values before it, if the key can find those.
	Values []linkedText
}

type linkedText struct {
	Text string
	Link template.URL // may be empty
}

// keysOf returns the keys of x whose values are all in shown, the part of its context that the user may see. Where
// possible, a value links to the records whose key matches up to and including that value.
func (r *request) keysOf(x *store.Execution, shown string) (all []shownKey, _ error) {
	ready, err := oncall.ReadyKeys(r.Context(), r.h.fleet.Store().Sync().Engine())
	for _, key := range ready.In(x) {
		if !showsKey(key.Field, x.Context.Raw(), shown) {
			continue
		}
		k := shownKey{Name: key.Name}
		for i, text := range key.Values {
			quoted := oncall.FilterBy(key.Field, text).Values
			value := linkedText{Text: quoted}
			upToValue := oncall.FilterBy(key.Field, key.Values[:i+1]...)
			if upToValue.Values != "" && r.canList(upToValue) {
				value.Link = linkToRecords(upToValue)
			}
			k.Values = append(k.Values, value)
		}
		all = append(all, k)
	}
	return all, err
}

func (r *request) canList(f oncall.KeyFilter) bool {
	_, err := f.Query()
	return err == nil && r.maySelectBy(f)
}

// maxKeyLookups is how many keys a search tries.
const maxKeyLookups = 20

// lookByKeys adds a link to l for each key by which a search finds records. If one key is all that the search finds besides
// jobs, it also sets l.beside, to which the search box can then go directly.
func (r *request) lookByKeys(l *listOfJobs, text string) error {
	filters, err := r.filtersFor(text)
	if err != nil {
		return err
	}
	pages := make([]*actor.Future[store.Page], len(filters))
	for i, f := range filters {
		q, _ := f.Query() // filtersFor has validated it.
		q.Limit = 2       // One of them may be l.Named, which has its own link.
		pages[i] = r.h.fleet.Store().List(r.Context(), q)
	}
	for i, f := range filters {
		page, err := pages[i].Await(r.Context())
		if err != nil {
			return err
		}
		findsOthers := slices.ContainsFunc(page.Items, func(it store.Summary) bool { return it.ID != l.Named })
		if !findsOthers {
			continue
		}
		if isOnlyResult := l.Named == "" && l.Handlers == "" && len(l.ByKeys) == 0; isOnlyResult {
			l.beside = addressOf(f)
		} else {
			l.beside = nil
		}
		l.ByKeys = append(l.ByKeys, linkedText{f.Field.Definition + ":" + f.Field.Text(), linkToRecords(f)})
	}
	return nil
}

// filtersFor returns the valid filters that a search may mean. First come the keys that it names. Then come all keys with
// the whole text as their first value.
func (r *request) filtersFor(text string) ([]oncall.KeyFilter, error) {
	ready, err := oncall.ReadyKeys(r.Context(), r.h.fleet.Store().Sync().Engine())
	if err != nil {
		return nil, err
	}
	named := ready.NamedBy(text)
	r.hintAtInvalid(named)
	filters := slices.Concat(named, filtersByFirstValue(ready, text))
	filters = slices.DeleteFunc(filters, func(f oncall.KeyFilter) bool { return !r.canList(f) })
	return filters[:min(len(filters), maxKeyLookups)], nil
}

// filtersByFirstValue returns, for each key, a filter that matches value in the key's first field. Unique keys come first.
func filtersByFirstValue(ready oncall.DeclaredKeys, value string) []oncall.KeyFilter {
	var unique, others []oncall.KeyFilter
	for _, d := range ready {
		f := oncall.FilterBy(d.Field, value)
		if d.IsUnique {
			unique = append(unique, f)
		} else {
			others = append(others, f)
		}
	}
	return append(unique, others...)
}

// hintAtInvalid tells the user why a key cannot answer a filter.
func (r *request) hintAtInvalid(filters []oncall.KeyFilter) {
	for _, f := range filters {
		if _, err := f.Query(); err != nil {
			r.Hints = append(r.Hints, hint{Text: "The key " + f.Field.String() + " cannot be searched in this way: " + err.Error() + "."})
		}
	}
}
