//go:build extra

package cli

import (
	"fmt"
	"net/url"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestWithoutADatabase(t *testing.T) {
	o := operator{T: t}
	o.expect(0, runtime.Version(), "--version")
	o.objects(1, `"Version"`, "version")
	for typed, meant := range map[string]string{"stauts": "status", "LIST": "list", "term": "terminate", "ls": "list", "--defintion": "-definition", "-status=faild": "failed"} {
		o.expect(exitUsage, fmt.Sprintf("did you mean %q", meant), typed)
	}
	for _, args := range []string{"x://me:secret@h status", "status x://me:secret@h", "-dbx://me:secret@h", "status Password=secret", "xyzzy"} {
		if out := do(t, "", "", exitUsage, strings.Fields(args)...); strings.Contains(out, "secret") || strings.Contains(out, "did you mean") {
			t.Error(out)
		}
	}
}

func TestNamesOfAServer(t *testing.T) {
	db := postgrestest.Schema(t)
	o := newOperator(t, db, postgres.Server(db))
	o.fail("t", "a", "boom")
	u, err := url.Parse(db)
	if err != nil {
		t.Fatal(err)
	}
	password, _ := u.User.Password()
	settings := fmt.Sprintf("user='%s' password='%s' host='%s' port='%s' dbname='%s'", u.User.Username(), password, u.Hostname(), u.Port(), strings.TrimPrefix(u.Path, "/"))
	for name, values := range u.Query() {
		settings += fmt.Sprintf(" %s='%s'", name, values[0])
	}
	for _, o.db = range []string{settings, "postgresql+psycopg" + strings.TrimPrefix(db, u.Scheme)} {
		o.objects(1, "", "list")
	}
}

// Parsing alone contacts nothing.
func FuzzCommandLine(f *testing.F) {
	for _, seed := range []string{"list|--|-x", "-db", "--=|-|---", "sqlite:///a%zz", "file:", "http://,", "host = a", "-roots=false|-error|\xff"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if db, err := parseDatabase(text); err == nil && db.file+db.server == "" && len(db.nodes) == 0 {
			t.Errorf("%q names no database", text)
		}
		var parsed flags
		if _, err := parsed.parse(strings.Split(text, "|")); err == nil && strings.ContainsAny(parsed.sameFilters(), "\n\x1b") {
			t.Errorf("%q cannot be pasted", parsed.sameFilters())
		}
	})
}

func TestCompletion(t *testing.T) {
	for typed, want := range map[string]string{
		"ret": "retrying retry retry-step", "-db list su": "suspend", "help pu": "purge", "discard -ex": "-execution -exact", "list --ro": "--roots",
		"list -status c": "cancelling cancelled", "completion ": "bash fish zsh", "-db ": "", "backup ": "",
	} {
		out := do(t, "", "", 0, strings.Split(completeCommand+" "+typed, " ")...)
		if got := strings.Join(strings.Fields(out), " "); got != want {
			t.Errorf("%q: %q, want %q", typed, got, want)
		}
	}
	script := do(t, "", "", 0, "completion", "bash") + `quorate() { printf '<%s>\n' "$@"; }
		COMP_WORDS=(quorate list '' later) COMP_CWORD=2; _quorate; echo "${COMPREPLY[@]}"`
	if got := bash(t, script); got != "<__complete> <list> <>\n" {
		t.Errorf("the script passes %s", got)
	}
}

func TestProgress(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var terminal testkit.Buffer
		if newProgress(&terminal) != nil {
			t.Error("progress is shown on something that is no terminal")
		}
		p := &progress{terminal: &terminal}
		out := afterProgress{p, &terminal}
		p.show("quick")
		time.Sleep(time.Second)
		fmt.Fprint(out, "Sure? ")
		time.Sleep(time.Minute)
		p.show("1 of 2")
		time.Sleep(2500 * time.Millisecond)
		p.show("2 of 2")
		time.Sleep(time.Second)
		fmt.Fprint(out, "Done")
		time.Sleep(time.Minute)
		if got, want := terminal.String(), "Sure? \r1 of 2 … 2s\x1b[K\r2 of 2 … 3s\x1b[K\r\x1b[KDone"; got != want {
			t.Errorf("%q, want %q", got, want)
		}
	})
}

func TestReferenceIsComplete(t *testing.T) {
	page, err := os.ReadFile("../../../docs/cli.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, k := range commands {
		names := []string{k.name}
		for flag := range strings.FieldsSeq(k.flags) {
			names = append(names, "-"+flag)
		}
		for _, name := range names {
			if !strings.Contains(string(page), "`"+name+"`") && !strings.Contains(string(page), "`"+name+" ") {
				t.Errorf("docs/cli.md does not mention %s", name)
			}
		}
	}
}
