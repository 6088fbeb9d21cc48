package cli

import (
	"io"
	"os"
	"strings"

	"golang.org/x/term"
)

// style is the parameter of the escape sequence that sets it, or "".
type style string

const (
	bold   style = "1"
	red    style = "31"
	green  style = "32"
	yellow style = "33"
	cyan   style = "36"
)

// coloured is the output for people on a terminal. Only paint lets an escape sequence through, so no stored text has one.
type coloured struct{ visible }

func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// forPeople returns the output that writes to w, which ends on a terminal or not.
func forPeople(w io.Writer, onTerminal bool) io.Writer {
	if onTerminal && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb" && os.Getenv("TERM") != "" {
		return coloured{visible{w}}
	}
	return visible{w}
}

// paint writes a text, in a style if the output has colour.
func paint(out io.Writer, s style, text string) {
	c, hasColour := out.(coloured)
	if !hasColour || s == "" {
		_, _ = io.WriteString(out, text)
		return
	}
	_, _ = io.WriteString(c.Writer, "\x1b["+string(s)+"m")
	_, _ = io.WriteString(c, text)
	_, _ = io.WriteString(c.Writer, "\x1b[0m")
}

// styleOfState goes by the first word of a state or status.
func styleOfState(state string) style {
	switch word, _, _ := strings.Cut(state, " "); word {
	case "failed", "parked", "unreadable":
		return red
	case "retrying", "suspended":
		return yellow
	case "running":
		return cyan
	case "done":
		return green
	}
	return ""
}

// styleOfCell colours states, and the counts under the name of a state.
func styleOfCell(heading, cell string) style {
	switch {
	case heading == "STATE", heading == "STATUS":
		return styleOfState(cell)
	case cell == "0":
		return ""
	}
	return styleOfState(strings.ToLower(heading))
}
