package statejson

import (
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
)

// withV2Parts converts a text that was stored without its v2 methods: each value that has such a method is taken from
// base, the re-encoding. Otherwise a merge would keep the unchanged ones, such as a secret in plain text.
func withV2Parts(stored, base string, p place) (_ string, err error) {
	if t := p.t.Deref(); t.Is(custom | jsontype.WriteOnly) {
		v1 := place{jsontype.V1(t.Type), p.prefix}
		if !v1.t.Is(jsontype.Bypassed) {
			return stored, nil
		}
		if s, found := surplusWithin(stored, v1); found {
			return "", s.refuse("the value that holds it has to be converted for MarshalJSONTo")
		}
		return base, nil
	}
	written, i := counterpartsIn(base), -1
	converted := jsontext.Rewrite(stored, func(key, part string) (string, bool) {
		i++
		inner, known := p.child(key)
		if again := written.of(i, key); err == nil && known && again != "" {
			part, err = withV2Parts(part, again, inner)
		}
		return part, true
	})
	return converted, err
}
