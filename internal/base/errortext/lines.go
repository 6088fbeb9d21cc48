package errortext

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
)

// Joined errors and panics have several lines, and any of those may tell two failures apart.

// lines returns those that are not blank, without white space around them.
func lines(text string) (all []string) {
	for line := range strings.Lines(text) {
		if line = strings.Trim(line, Blank); line != "" {
			all = append(all, line)
		}
	}
	return all
}

// stackAt returns the index of the line at which the stack of a panic begins, or the number of lines.
func stackAt(lines []string) int {
	for i, line := range lines {
		if i > 0 && strings.HasPrefix(line, "goroutine ") {
			return i
		}
	}
	return len(lines)
}

// OneLine returns all lines of an error but its stack as one, shortened if that is long.
func OneLine(text string) string {
	all := lines(text)
	return Shorten(strings.Join(all[:stackAt(all)], " … "), 2*briefBytes)
}

// Name returns a short filter that selects the errors of a row with that pattern, and no others. Pages show it to say what
// was selected, so it quotes the later lines too, unless they are long, as a stack is.
func Name(pattern string) string {
	digest := sha256.Sum256([]byte(pattern))
	quoted := spaced(strings.ReplaceAll(pattern, "\n", " … "))
	if len(quoted) > briefBytes {
		quoted = spaced(FirstLine(pattern))
	}
	return fmt.Sprintf("%s [%x]", Shorten(cmp.Or(quoted, "no error text"), briefBytes), digest[:8])
}

func spaced(text string) string { return strings.Join(strings.Fields(text), " ") }

// Caption is what a list shows of an error among others.
type Caption struct {
	// Text is the error's [Brief], followed by the lines that tell it from the others.
	Text string
	// SharesFirstLine tells that its first line, as a filter, would select one of the others too.
	SharesFirstLine bool
}

// Filter returns a filter that [Selects] just the errors of the row with that caption and pattern.
func (c Caption) Filter(pattern string) string {
	if c.SharesFirstLine {
		return Name(pattern)
	}
	return Filter(pattern)
}

// Captions returns one for the pattern of each row.
func Captions(texts []string) []Caption {
	all := make([]*captioned, len(texts))
	byFirstLine := make(map[string][]*captioned)
	for i, text := range texts {
		all[i] = &captioned{lines: lines(Literal(text))}
		first := Mask(FirstLine(text))
		byFirstLine[first] = append(byFirstLine[first], all[i])
	}
	for _, alike := range byFirstLine {
		tellApart(alike, 1, Mask)
		tellApart(alike, 1, func(line string) string { return line })
		differ := slices.ContainsFunc(alike, func(c *captioned) bool { return len(c.telling) > 0 })
		for _, c := range alike {
			c.differs = differ
		}
	}
	captions := make([]Caption, len(texts))
	for i, c := range all {
		captions[i] = Caption{Text: Brief(texts[i]), SharesFirstLine: c.differs}
		var telling []string
		for _, at := range slices.Compact(slices.Sorted(slices.Values(c.telling))) {
			telling = append(telling, c.lines[at])
		}
		if len(telling) > 0 {
			captions[i].Text += " … " + Shorten(strings.Join(telling, " … "), briefBytes)
		}
	}
	return captions
}

type captioned struct {
	lines   []string
	telling []int // the indexes of the lines in which it differs from errors that begin like it
	differs bool  // from such an error, if only by ending earlier
}

// tellApart notes the telling lines of errors that are alike before the line with the index at. It compares the form of each line.
func tellApart(alike []*captioned, at int, form func(line string) string) {
	if len(alike) < 2 {
		return
	}
	byLine := make(map[string][]*captioned)
	for _, c := range alike {
		if at < len(c.lines) {
			line := form(c.lines[at])
			byLine[line] = append(byLine[line], c)
		}
	}
	for _, same := range byLine {
		if len(same) < len(alike) {
			for _, c := range same {
				c.telling = append(c.telling, at)
			}
		}
		tellApart(same, at+1, form)
	}
}
