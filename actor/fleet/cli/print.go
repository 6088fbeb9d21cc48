package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// table prints rows in columns. A heading that begins with a space aligns its column to the
// right.
type table struct {
	indent      string
	rows        [][]string
	hasHeadings bool // in its first row
}

func newTable(indent string, headings ...string) *table {
	return &table{indent: indent, rows: [][]string{headings}, hasHeadings: true}
}

func (t *table) add(cells ...string) { t.rows = append(t.rows, cells) }

func (t *table) dropColumn(i int) {
	for k, row := range t.rows {
		t.rows[k] = append(row[:i], row[i+1:]...)
	}
}

func (t *table) print(out io.Writer) {
	widths, right := make([]int, len(t.rows[0])), make([]bool, len(t.rows[0]))
	for i, heading := range t.rows[0] {
		t.rows[0][i] = strings.TrimSpace(heading)
		right[i] = t.rows[0][i] != heading
	}
	for _, row := range t.rows {
		for i, cell := range row {
			if i < len(row)-1 || len(row) == len(widths) { // the last cell of a short row takes the room of the others
				widths[i] = max(widths[i], utf8.RuneCountInString(cell))
			}
		}
	}
	for n, row := range t.rows {
		// Spaces are written only before a text, so that no line ends with them.
		spaces := t.indent
		for i, cell := range row {
			fill := strings.Repeat(" ", max(0, widths[i]-utf8.RuneCountInString(cell)))
			if right[i] {
				spaces, fill = spaces+fill, ""
			}
			text := strings.TrimRight(cell, " ")
			if text != "" {
				fmt.Fprint(out, spaces)
				paint(out, t.styleAt(n, i), text)
				spaces = ""
			}
			spaces += cell[len(text):] + fill + "  "
		}
		fmt.Fprintln(out)
	}
}

func (t *table) styleAt(row, column int) style {
	switch {
	case !t.hasHeadings:
		return ""
	case row == 0:
		return bold
	}
	return styleOfCell(t.rows[0][column], t.rows[row][column])
}

// lines returns the heading and the rows, aligned.
func (t *table) lines() []string {
	var aligned strings.Builder
	t.print(&aligned)
	return strings.Split(aligned.String(), "\n")
}

// visible is an output for people. Ids, errors and states hold what others wrote, so what could
// steer a terminal is not passed on.
type visible struct{ io.Writer }

func (v visible) Write(text []byte) (int, error) {
	_, err := v.Writer.Write(bytes.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		case isHarmless(r):
			return r
		}
		return '�'
	}, text))
	return len(text), err
}

func isHarmless(r rune) bool {
	switch r {
	case '\n', '\u00ad', '\u200c', '\u200d': // soft hyphens and joiners are ordinary text
		return true
	}
	return unicode.IsGraphic(r)
}

// escaped is an output for JSON, which often ends on a terminal too. Programs decode the same values.
type escaped struct{ io.Writer }

func (e escaped) Write(text []byte) (int, error) {
	var out []byte
	for _, r := range string(text) {
		if isHarmless(r) {
			out = utf8.AppendRune(out, r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			out = fmt.Appendf(out, `\u%04x`, unit)
		}
	}
	_, err := e.Writer.Write(out)
	return len(text), err
}

// idWidth holds any id. Ids often differ only at their ends, and people paste them into commands.
const idWidth = 1300

// line returns the first line of a text, or at most n characters of it.
func line(text string, n int) string {
	text, _, _ = strings.Cut(text, "\n")
	text = strings.TrimSuffix(text, "\r")
	if utf8.RuneCountInString(text) > n {
		text = string([]rune(text)[:n-1]) + "…"
	}
	return text
}

// print prints a value as JSON, in one line.
func (c *call) print(v any) error {
	e := json.NewEncoder(escaped{c.out})
	e.SetEscapeHTML(false)
	return e.Encode(v)
}

// done says what was done.
func (c *call) done(format string, args ...any) error {
	text := fmt.Sprintf(format, args...)
	if c.json {
		return c.print(map[string]string{"done": text})
	}
	_, err := fmt.Fprintln(c.out, text)
	return err
}

// note tells people something on standard error, where it does not disturb programs.
func (c *call) note(format string, args ...any) { fmt.Fprintf(c.stderr, format+"\n", args...) }

// footer prints a remark under a table. With -json it is a note.
func (c *call) footer(format string, args ...any) {
	if c.json {
		c.note(format, args...)
	} else {
		fmt.Fprintf(c.out, "\n"+format+"\n", args...)
	}
}

func printEach[T any](c *call, values []T) error {
	for _, v := range values {
		if err := c.print(v); err != nil {
			return err
		}
	}
	return nil
}

// firstGroups applies -limit to the rows of -by, which are all shown by default.
func firstGroups[T any](c *call, groups []T) []T {
	if !c.isGiven("limit") || len(groups) <= c.limit {
		return groups
	}
	c.note("These are the largest %d of %d groups.", c.limit, len(groups))
	return groups[:c.limit]
}

func errorLine(text string, n int) string { return line(errortext.FirstLine(text), n) }

// captionLine is like errorLine, but keeps the end if that tells the error from another.
func captionLine(c errortext.Caption, n int) string {
	if c.SharesFirstLine {
		return errortext.Shorten(c.Text, n)
	}
	return line(c.Text, n)
}

func number(n int, thing string) string { return words.Number(store.Count{N: n}, thing) }

func capitalize(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

func statusName(s store.Status) string { return selection.Standing{Status: s}.String() }
