//go:build extra

package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

var (
	// commandLine finds a command in a block of code or between backticks, up to a comment or an operator of the shell.
	commandLine = regexp.MustCompile("(?m)(?:^(?:\\$ )?|`)quorate ([a-z-][^`#|<>&\n]*)")
	shellWord   = regexp.MustCompile(`'[^']*'|"[^"]*"|\S+`)
	placeholder = map[string]string{
		"ID": "o-2", "SEQ": "4", "NAME": "order", "STATE": "parked", "JSON": "{}", "COMMAND": "jobs", "ENGINE": "sqlite", "TOOL": "goose", "…": "refused",
	}
)

// linesOfManual returns the arguments of each command line in the README and the manual.
func linesOfManual(t *testing.T) map[string][]string {
	root := os.DirFS(filepath.Join("..", "..", ".."))
	pages, _ := fs.Glob(root, "docs/*.md") // the pattern is valid
	lines := make(map[string][]string)
	for _, page := range append(pages, "README.md") {
		text, err := fs.ReadFile(root, page)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range commandLine.FindAllStringSubmatch(string(text), -1) {
			var args []string
			for _, word := range shellWord.FindAllString(m[1], -1) {
				if value, isPlaceholder := placeholder[word]; isPlaceholder {
					word = value
				}
				args = append(args, strings.Trim(word, `'"`))
			}
			if args[0] == "-db" { // The test has a database of its own.
				args = args[2:]
			}
			lines[strings.Join(args, " ")] = args
		}
	}
	return lines
}

// A line may fail because its ids or definitions are not in the database, but never because of its form.
func TestCompatCommandLinesOfTheManual(t *testing.T) {
	testkit.Slow(t)
	lines, original := linesOfManual(t), aFleet(t)
	if len(lines) < 50 {
		t.Fatalf("only %d lines were found", len(lines))
	}
	for line, args := range lines {
		t.Run(line, func(t *testing.T) {
			isMessage := slices.Contains([]string{"repeats", "undoes"}, args[0]) // The manual quotes these from a database's log.
			if isMessage {
				t.Skip("it is no command")
			}
			k, err := findCommand(args[0])
			if err != nil && args[0] != "help" {
				t.Fatal(err)
			}
			// A sentence may name a command or a flag without its arguments.
			isMention := len(args) == 1 || len(args) == 2 && strings.HasPrefix(args[1], "-") || line == "enqueue -priority 3"
			if isMention {
				if len(args) > 1 && !k.takes(args[1][1:]) {
					t.Errorf("%s has no flag %s", k.name, args[1])
				}
				return
			}
			// These would listen at a port, reach another database, or need a limit or a cancellation that the database lacks.
			if slices.Contains([]string{"serve", "copy", "set-limit", "reset-limit"}, args[0]) || slices.Contains(args, "-db") || slices.Contains(args, "-undo") {
				var f flags
				rest, err := f.parse(args)
				if err == nil {
					err = k.check(&f, rest[1:])
				}
				if err != nil {
					t.Error(err)
				}
				return
			}
			t.Chdir(t.TempDir())
			do(t, original, "", 0, "backup", "fleet.db")
			answer := "y\n"
			if slices.Contains(args, "-") {
				answer = "{}"
			}
			var out strings.Builder
			if run(t.Context(), args, "fleet.db", strings.NewReader(answer), &out, &out) == exitUsage {
				t.Errorf("its arguments are refused:\n%s", &out)
			}
		})
	}
}
