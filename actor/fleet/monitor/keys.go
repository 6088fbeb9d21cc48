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

// encodeKeys turns the keys among the labels of an address into those of a query.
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

// showsKey reports whether the part of a context that is shown has all the values of a key.
func showsKey(f keys.Field, context, shown string) bool {
	if shown == context {
		return true
	}
	object, err := store.ParseObject(shown)
	if err != nil {
		return false
	}
	spec, _ := f.Spec() // A field without one has no keys.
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

// keysOf returns those keys of a record that the shown part of its context has.
func (r *request) keysOf(x *store.Execution, shown string) (all []shownKey, _ error) {
	ready, err := oncall.ReadyKeys(r.Context(), r.h.fleet.Store().Sync().Engine())
	for _, key := range ready.In(x) {
		if !showsKey(key.Field, x.Context.Raw(), shown) {
			continue
		}
		k := shownKey{Name: key.Name}
		for i, text := range key.Values {
			value := linkedText{Text: oncall.FilterBy(key.Field, text).Values}
			if f := oncall.FilterBy(key.Field, key.Values[:i+1]...); f.Values != "" && r.canList(f) {
				value.Link = linkToRecords(f)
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

// lookByKeys adds the records that a search finds through keys. The box goes to them only if it has found nothing else.
func (r *request) lookByKeys(l *listOfJobs, text string) error {
	filters, err := r.filtersFor(text)
	if err != nil {
		return err
	}
	pages := make([]*actor.Future[store.Page], len(filters))
	for i, f := range filters {
		q, _ := f.Query() // It has been tried.
		q.Limit = 2
		pages[i] = r.h.fleet.Store().List(r.Context(), q)
	}
	for i, f := range filters {
		page, err := pages[i].Await(r.Context())
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(page.Items, func(it store.Summary) bool { return it.ID != l.Named }) {
			continue
		}
		l.beside = nil
		if l.Named == "" && l.Handlers == "" && len(l.ByKeys) == 0 {
			l.beside = addressOf(f)
		}
		l.ByKeys = append(l.ByKeys, linkedText{f.Field.Definition + ":" + f.Field.Text(), linkToRecords(f)})
	}
	return nil
}

// filtersFor returns the valid filters that a search may mean. First come the keys that it names, and then all keys with
// the whole text as their first value, the unique ones first.
func (r *request) filtersFor(text string) ([]oncall.KeyFilter, error) {
	ready, err := oncall.ReadyKeys(r.Context(), r.h.fleet.Store().Sync().Engine())
	var unique, others []oncall.KeyFilter
	for _, d := range ready {
		f := oncall.FilterBy(d.Field, text)
		if d.IsUnique {
			unique = append(unique, f)
		} else {
			others = append(others, f)
		}
	}
	named := ready.NamedBy(text)
	for _, f := range named {
		if _, err := f.Query(); err != nil {
			r.Hints = append(r.Hints, hint{Text: "The key " + f.Field.String() + " cannot be searched in this way: " + err.Error() + "."})
		}
	}
	filters := slices.DeleteFunc(slices.Concat(named, unique, others), func(f oncall.KeyFilter) bool { return !r.canList(f) })
	return filters[:min(len(filters), maxKeyLookups)], err
}
