package monitor

import (
	"regexp"
	"slices"
	"strconv"

	"github.com/quorate/quorate/store"
)

const quotedText = `"(?:[^"\\]|\\.)*"`

// labelWord is some space, and then "name"="value", name="value" or any word.
var labelWord = regexp.MustCompile(`([\s\pZ]*)(?:(` + quotedText + `|[^\s\pZ="]+)=(` + quotedText + `)|([^\s\pZ=]*)(=?)([^\s\pZ]*))`)

// parseLabels returns nil unless text starts with name=value.
func parseLabels(text string) (labels []store.Label) {
	for _, m := range labelWord.FindAllStringSubmatch(text, -1) {
		space, name, quotedValue, word, sign, value := m[1], m[2], m[3], m[4], m[5], m[6]
		switch last := len(labels) - 1; {
		case name != "":
			labels = append(labels, store.Label{Name: unquote(name), Value: unquote(quotedValue)})
		case sign != "":
			labels = append(labels, store.Label{Name: word, Value: value})
		case word == "": // the space at the end
		case last >= 0: // a value of several words
			labels[last].Value += space + word
		default:
			return nil
		}
	}
	return labels
}

// labelFilter returns the text that selects a label. It has quotes only if it would otherwise be read as something else.
func labelFilter(name, value string) string {
	if plain := name + "=" + value; slices.Equal(parseLabels(plain), []store.Label{{Name: name, Value: value}}) {
		return plain
	}
	return strconv.Quote(name) + "=" + strconv.Quote(value)
}

// labels returns those of the filter by label.
func (r *request) labels() ([]store.Label, error) {
	labels := parseLabels(r.Get("label"))
	if labels == nil && r.Get("label") != "" {
		return nil, badRequest("A label is written as name=value.")
	}
	return labels, r.encodeKeys(labels)
}
