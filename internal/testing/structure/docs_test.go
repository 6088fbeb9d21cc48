package structure

import (
	"os"
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// root is the repository's top folder.
const root = "../../.."

// repository returns the files whose names end in one of the suffixes, by their paths.
func repository(t *testing.T, suffixes ...string) map[string]string {
	t.Helper()
	return testkit.ReadFiles(t, root, suffixes...)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fenced matches a code block: its language and its text.
var fenced = regexp.MustCompile("(?s)```(\\w*)\n(.*?)```")

func unindent(code string) string {
	var b strings.Builder
	for line := range strings.Lines("\n" + code) {
		b.WriteString(strings.TrimLeft(line, " \t"))
	}
	return b.String()
}

func TestDocsShowOnlyCompiledCode(t *testing.T) {
	var sources strings.Builder
	for _, text := range repository(t, ".go") {
		sources.WriteString(unindent(text))
	}
	blocks := 0
	for name, page := range repository(t, ".md") {
		for _, block := range fenced.FindAllStringSubmatch(page, -1) {
			if block[1] != "go" {
				continue
			}
			if blocks++; !strings.Contains(sources.String(), unindent(block[2])) {
				t.Errorf("no Go file has this code of %s:\n%s", name, block[2])
			}
		}
	}
	if blocks < 10 {
		t.Errorf("found only %d blocks of Go", blocks)
	}
}

func TestDocsLinksResolve(t *testing.T) {
	link := regexp.MustCompile(`\]\(([\w./-]*)(?:#([\w-]+))?\)`)
	code, punctuation := regexp.MustCompile("`[^`]*`"), regexp.MustCompile(`[^\w -]`)
	pages, headings := repository(t, ".md"), make(map[string]bool)
	for name, page := range pages {
		for line := range strings.Lines(page) {
			if line[0] == '#' {
				title := strings.TrimSpace(punctuation.ReplaceAllString(strings.ToLower(line), ""))
				headings[name+"#"+strings.ReplaceAll(title, " ", "-")] = true
			}
		}
	}
	const index = "docs/README.md"
	indexed := make(map[string]bool)
	for _, m := range link.FindAllStringSubmatch(pages[index], -1) {
		indexed[m[1]] = true
	}
	for name, page := range pages {
		needsEntry := path.Dir(name) == "docs" && name != index
		if needsEntry && !indexed[path.Base(name)] {
			t.Errorf("%s does not list %s", index, name)
		}
		for _, m := range link.FindAllStringSubmatch(code.ReplaceAllString(fenced.ReplaceAllString(page, ""), ""), -1) {
			target := name
			if m[1] != "" {
				target = path.Join(path.Dir(name), m[1])
			}
			if _, err := os.Stat(root + "/" + target); err != nil || m[2] != "" && !headings[target+"#"+m[2]] {
				t.Errorf("%s has a broken link: %s", name, m[0][1:])
			}
		}
	}
}

func TestDocsListEveryOption(t *testing.T) {
	files := repository(t, ".go", "configuration.md")
	for _, dir := range []string{"actor", "actor/fleet", "actor/fleet/flow", "actor/fleet/monitor", "client", "store", "store/sqlite", "store/postgres", "store/coordination", "store/workspace"} {
		options := 0
		for name, text := range files {
			if path.Dir(name) != dir || strings.HasSuffix(name, "_test.go") {
				continue
			}
			for _, rest := range strings.Split(text, "\nfunc With")[1:] {
				option := "With" + rest[:strings.IndexAny(rest, "([")]
				if options++; option != "WithLogger" && !strings.Contains(files["docs/configuration.md"], "`"+path.Base(dir)+"."+option+"`") {
					t.Errorf("docs/configuration.md lacks %s.%s", path.Base(dir), option)
				}
			}
		}
		if options == 0 {
			t.Errorf("found no options in %s", dir)
		}
	}
}
