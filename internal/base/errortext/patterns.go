package errortext

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// A pattern is an error in which a # may stand for a variable: a word with a digit, or a part of a UUID. No rule can tell
// which variables are ids and which are codes, so lists go only by how many different texts there are.

// mostTexts is how many errors that differ only in variables get a row each.
const mostTexts = 5

// uuid also matches one whose parts with digits are masked already, as in the store's index.
var uuid = regexp.MustCompile(`(?i)(?:#|[0-9a-f]{8})(?:-(?:#|[0-9a-f]{4})){3}-(?:#|[0-9a-f]{12})`)

// split calls visit for each word of text and each gap between words. A word ends at a letter outside ASCII, since ids
// rarely have one and many scripts put no space around an id.
func split(text string, visit func(part string, isVariable bool)) {
	var uuids [][]int
	if strings.Count(text, "-") >= 4 { // The search is slow.
		uuids = uuid.FindAllStringIndex(text, -1)
	}
	for gapStart := 0; gapStart < len(text); {
		wordStart := gapStart + span(text[gapStart:], false /* word */)
		wordEnd := wordStart + span(text[wordStart:], true /* word */)
		gap, word := text[gapStart:wordStart], text[wordStart:wordEnd]
		surroundsWord := func(match []int) bool { return match[0] <= wordStart && wordEnd <= match[1] }
		isInUUID := word != "" && slices.ContainsFunc(uuids, surroundsWord)
		visit(gap, false /* isVariable */)
		visit(word, isInUUID || strings.ContainsFunc(word, unicode.IsDigit))
		gapStart = wordEnd
	}
}

// span returns the length of the word, or of the gap between words, at the start of text.
func span(text string, word bool) int {
	if n := strings.IndexFunc(text, func(r rune) bool { return word != mayBeInID(r) }); n >= 0 {
		return n
	}
	return len(text)
}

func mayBeInID(r rune) bool {
	return unicode.IsDigit(r) || r <= unicode.MaxASCII && unicode.IsLetter(r)
}

// Mask returns text with a # for each variable.
func Mask(text string) string {
	var masked strings.Builder
	split(text, func(part string, isVariable bool) {
		if isVariable {
			part = "#"
		}
		masked.WriteString(part)
	})
	return masked.String()
}

// Literal returns the pattern for just one error. It masks only the stack of a panic, whose addresses differ each time.
func Literal(text string) string {
	all := lines(text)
	for i := stackAt(all); i < len(all); i++ {
		all[i] = Mask(all[i])
	}
	return strings.Join(all, "\n")
}

// Patterns maps each error to the pattern of its row in a list. Each different error gets its own row. But if more than
// [mostTexts] differ only in their variables, they share one row, in which the variables are masked.
func Patterns(texts []string) map[string]string {
	patterns := make(map[string]string)
	for _, text := range texts {
		if _, isKnown := patterns[text]; !isKnown {
			patterns[text] = Literal(text)
		}
	}
	distinctLiterals := slices.Compact(slices.Sorted(maps.Values(patterns)))
	literalsPerMask := make(map[string]int)
	for _, literal := range distinctLiterals {
		literalsPerMask[Mask(literal)]++
	}
	for text, literal := range patterns {
		if masked := Mask(literal); literalsPerMask[masked] > mostTexts {
			patterns[text] = masked
		}
	}
	return patterns
}

// Frequent returns the most frequent of the texts that share a row, or nil if there is only one.
func Frequent(counts map[string]int) []string {
	if len(counts) < 2 {
		return nil
	}
	texts := slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) })
	return texts[:min(len(texts), 2*mostTexts)]
}

// Matches reports whether a filter is a pattern for all lines of text, or the [Name] of its row.
func Matches(filter, text string) bool {
	if fits(filter, text) {
		return true
	}
	mayBeName := strings.HasSuffix(filter, "]")
	return mayBeName && (filter == Name(Literal(text)) || filter == Name(Mask(Literal(text))))
}

// Selects is like [Matches], but also accepts a pattern for the first line of text.
func Selects(filter, text string) bool { return fits(filter, FirstLine(text)) || Matches(filter, text) }

// fits reports whether text equals pattern, in which a # matches any variable of text.
func fits(pattern, text string) bool {
	unmatched, isEqual := Literal(pattern), true
	split(strings.Join(lines(text), "\n"), func(part string, isVariable bool) {
		if !isEqual {
			return
		}
		if isVariable && strings.HasPrefix(unmatched, "#") {
			part = "#"
		}
		unmatched, isEqual = strings.CutPrefix(unmatched, part)
	})
	return isEqual && unmatched == ""
}

// Filter returns a filter that [Matches] the errors of a pattern, and fits into an address or a form. It is never empty.
func Filter(pattern string) string {
	if pattern == "" || pattern != Brief(spaced(pattern)) {
		return Name(pattern)
	}
	return pattern
}
