package joblist

import (
	"slices"
	"strings"
)

// punctuation surrounds the words that operators paste: the quotes of a phrase, the colon after a name in a row's
// preview, the syntax of JSON, and the mark of a text that was cut.
const punctuation = "\"'`“”„‘’«»:,{}[]…\u200b"

// WithoutPunctuation returns a search whose words lack the punctuation around them, and whether that is another
// search. It may match more, so it is only ever shown or suggested, and never replaces the search of an action.
func WithoutPunctuation(search string) (plain string, differs bool) {
	typed := strings.Fields(search)
	var words []string
	for _, word := range typed {
		if word = strings.Trim(word, punctuation); word != "" {
			words = append(words, word)
		}
	}
	if len(words) == 0 || slices.Equal(words, typed) {
		return search, false
	}
	return strings.Join(words, " "), true
}
