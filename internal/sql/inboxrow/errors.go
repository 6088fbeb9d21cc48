package inboxrow

import (
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store/engine"
)

// A row keeps the first lines of a few errors before its last one. They stand in one text, a line each, the latest last.
// The very first error always stays, since the later ones often only follow from it.
const (
	mostEarlierErrors = 4
	earlierErrorBytes = 500
)

// EarlierErrors returns the lines of such a text.
func EarlierErrors(text string) []string {
	if text == "" {
		return nil
	}
	lines := strings.FieldsFunc(text, func(r rune) bool { return r == '\n' })
	return thinOut(lines) // see SQLReplayedErrors
}

// thinOut drops errors until they are few enough.
func thinOut(lines []string) []string {
	for len(lines) > mostEarlierErrors {
		i := leastTelling(lines)
		lines = slices.Delete(lines, i, i+1)
	}
	return lines
}

// leastTelling returns the index of the oldest error that is like another one, or else of the oldest. It spares the first
// and the last.
func leastTelling(lines []string) int {
	alike := make(map[string]int)
	for _, line := range lines {
		alike[kindOf(line)]++
	}
	for i := 1; i < len(lines)-1; i++ {
		if alike[kindOf(lines[i])] > 1 {
			return i
		}
	}
	return 1
}

// kindOf goes by the beginning, since long lines that are alike may have been cut at different words.
func kindOf(line string) string {
	kind := errortext.Mask(line)
	return kind[:min(len(kind), earlierErrorBytes/2)]
}

// AddEarlierError returns such a text with one more error, and without another if they are too many. An error without
// a text changes nothing.
func AddEarlierError(text, failure string) string {
	line, _, _ := strings.Cut(strings.TrimSpace(failure), "\n")
	if line == "" {
		return text
	}
	if len(line) > earlierErrorBytes {
		line = strings.ToValidUTF8(line[:earlierErrorBytes], "") + "..."
	}
	lines := append(EarlierErrors(text), line)
	return strings.Join(thinOut(lines), "\n")
}

// SQLReplayedErrors is that text for the row which replays a parked one. The parked row's error joins the earlier ones, unless it
// is that of OnFailure. SQL only bounds the text's length, and leaves the counting of lines to its readers.
func SQLReplayedErrors(d engine.Dialect) string {
	const joinedBytes = (mostEarlierErrors + 1) * (earlierErrorBytes + len("...\n"))
	lineLength, length := strconv.Itoa(earlierErrorBytes), strconv.Itoa(joinedBytes)
	joined := `substr(coalesce(earlier_errors||char(10),'')||substr(error,1,min(` + lineLength + `,instr(error||char(10),char(10))-1)),-` + length + `)`
	if d == engine.PostgreSQL {
		joined = `right(coalesce(earlier_errors||chr(10),'')||left(split_part(error,chr(10),1),` + lineLength + `),` + length + `)`
	}
	return `CASE WHEN exhausted_after=0 AND error<>'' THEN ` + joined + ` ELSE earlier_errors END`
}
