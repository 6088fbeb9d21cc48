//go:build extra

package cli

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// releasedFleet returns a SQLite file with a fleet in mid-flight, and a replacer that puts the
// number of a parked event for SEQ and a temporary directory for DIR.
func releasedFleet(t *testing.T) (string, *strings.Replacer) {
	db := compat.Fixture{Engine: compat.SQLite, SQL: compat.Recorded(t, "fleet.sqlite.sql")["17c8888"]}.Restore(t)
	parked, err := db.Fleet(t).Parked(t.Context(), 0, 1)
	if err != nil || len(parked) == 0 {
		t.Fatal(parked, err)
	}
	return db.Address, strings.NewReplacer("SEQ", fmt.Sprint(parked[0].Seq), "DIR", filepath.Dir(db.Address))
}

func TestCompatFlags(t *testing.T) {
	var facts []string
	for _, k := range commands {
		var help strings.Builder
		run(t.Context(), []string{"help", k.name}, "", nil, &help, io.Discard)
		facts = append(facts, compat.Flags(k.name, help.String())...)
	}
	compat.Keeps(t, compat.CLIFlags, facts)
}

// The commands run in order on one database, so add new ones at the end.
func TestCompatExitCodesAndJSON(t *testing.T) {
	testkit.Slow(t)
	db, placeholders := releasedFleet(t)
	var facts []string
	for _, line := range []string{
		"status", "status -late 1s", "top", "check", "backup DIR/copy.db", "backup DIR/copy.db",
		"list", "list -by error", "list -definition order -status running,done -label customer=ann -roots -limit 1",
		"list -parent parent", "list -idle 1s", "list -finished 1s",
		"show parent", "show retry", "show failed", "show timer", "show halted", "show working", "trace done",
		"parked", "parked -by error", "retrying -execution retry", "retrying -by error",
		"nonsense", "list -nonsense", "list -status nonsense", "show", "discard", "purge", "send order timer open [",
		"show nobody", "terminate nobody", "-db DIR/missing.db status", "suspend done",
		"terminate -all", "discard -all", "pause nothing",
		"send order timer open {}", "pause order", "unpause order", "suspend timer", "resume timer", "cancel timer",
		"replay SEQ", "replay -retrying -all -yes", "discard -all -yes", "terminate far-timer", "delete done", "purge -finished 1s -yes",
		"migrate", "schema sqlite",
	} {
		args := append(strings.Fields(line), "-json")
		for i := range args {
			args[i] = placeholders.Replace(args[i])
		}
		var out strings.Builder
		code := run(t.Context(), args, db, strings.NewReader("n\n"), &out, io.Discard)
		facts = append(facts, fmt.Sprintf("%s: exit code %d, prints JSON: %t", line, code, out.Len() > 0))
		facts = append(facts, compat.Fields(t, args[0], out.String())...)
	}
	compat.Keeps(t, compat.CLIOutput, facts)
}

func TestCompatRoutes(t *testing.T) {
	testkit.Slow(t)
	db, placeholders := releasedFleet(t)
	ctx, stop := context.WithCancel(t.Context())
	from, to := io.Pipe()
	go func() {
		run(ctx, []string{"serve", "-change", "-listen", "127.0.0.1:0"}, db, nil, to, io.Discard)
		to.Close()
	}()
	defer io.Copy(io.Discard, from) // waits for the command
	defer stop()
	var address string
	if _, err := fmt.Fscanf(from, "Open %s\n", &address); err != nil {
		t.Fatal(err)
	}
	browser := http.Client{
		Transport:     &http.Transport{DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	link := regexp.MustCompile(`href="\?id=([\w-]+)"`)
	metric := regexp.MustCompile(`(?m)^quorate_\S+`)
	var facts []string
	for _, route := range []string{
		"GET /", "GET /live", "GET /ready", "GET /metrics", "GET /?part=body", "GET /?id=parent", "GET /?id=nobody", "GET /?find=parent",
		"GET /?file=monitor.css", "GET /?file=monitor.js", "GET /?file=icon.svg",
		"GET /?view=executions&definition=parcel", "GET /?view=executions&status=suspended", "GET /?view=executions&label=customer%3Dann",
		"GET /?view=executions&parent=parent", "GET /?view=executions&error=parcel+lost", "GET /?view=executions&when=finished+1s",
		"GET /?view=events", "GET /?view=events&state=retrying", "GET /?view=events&execution=halted",
		"POST do=suspend&id=timer", "POST do=resume&id=timer", "POST do=cancel&id=timer", "POST do=cancel&id=timer&sure=yes",
		"POST do=terminate&id=far-timer&sure=yes", "POST do=delete&id=done&sure=yes", "POST do=suspend&id=failed",
		"POST do=pause&definition=order&sure=yes", "POST do=unpause&definition=order",
		"POST do=discard&seq=SEQ", "POST do=replay&seq=SEQ", "POST do=nonsense",
	} {
		var answer *http.Response
		var err error
		if form, ok := strings.CutPrefix(route, "POST "); ok {
			answer, err = browser.Post(address, "application/x-www-form-urlencoded", strings.NewReader(placeholders.Replace(form)))
		} else {
			answer, err = browser.Get(address + strings.TrimPrefix(route, "GET /"))
		}
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(answer.Body)
		answer.Body.Close()
		if err != nil {
			t.Fatal(err)
		}
		mediaType, _, _ := strings.Cut(answer.Header.Get("Content-Type"), ";")
		fact := strings.TrimSpace(fmt.Sprintf("%s: %d %s", route, answer.StatusCode, mediaType))
		if strings.Contains(route, "view=") { // an unknown view or filter has the status 200 too
			var shown []string
			for row := range strings.SplitSeq(string(body), "<tr") {
				if strings.Contains(route, "view=executions") && strings.Contains(row, "\">queued<") {
					continue // releases up to 0.3 left these out
				}
				for _, m := range link.FindAllStringSubmatch(row, -1) {
					shown = append(shown, m[1])
				}
			}
			slices.Sort(shown)
			fact += fmt.Sprint(", shows ", slices.Compact(shown))
		}
		facts = append(facts, fact)
		for _, series := range metric.FindAllString(string(body), -1) {
			facts = append(facts, route+": "+series)
		}
	}
	compat.Keeps(t, compat.CLIRoutes, facts)
}
