package client_test

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// A server may quote the request's header, and as much as it likes.
func TestTextsOfServersAreFitToBeShown(t *testing.T) {
	const password = "p@ss/w%rd"
	header := "Basic " + base64.StdEncoding.EncodeToString([]byte("user:"+password))
	var all sync.WaitGroup // some cases wait for their deadline
	defer all.Wait()
	for name, text := range map[string]string{
		"a statement":    "no such column: " + password,
		"a header":       "refused: Authorization: " + header + " by proxy",
		"lines":          "one\r\n2026-01-01 ERROR forged\x1b[31m " + password,
		"a huge one":     strings.Repeat("x ", 1<<17) + password,
		"a huge one, ii": password + strings.Repeat("\n", 1<<17),
	} {
		quoted, err := json.Marshal(text)
		if err != nil {
			t.Fatal(err)
		}
		for where, answer := range map[string]string{
			"a result": `{"results":[{"error":` + string(quoted) + `}]}`,
			"the top":  `{"results":[],"error":` + string(quoted) + `}`,
			"a column": `{"results":[{"columns":[` + string(quoted) + `],"types":["integer"],"values":[[1e99]]}]}`,
			"a status": "",
		} {
			var broken atomic.Bool
			var log testkit.Buffer
			s := newScript(t, func(w http.ResponseWriter, r logged) {
				switch {
				case !broken.Load() || strings.Contains(string(r.body), `["SELECT 1"]`):
					io.WriteString(w, oneResult)
				case answer == "":
					w.WriteHeader(http.StatusBadRequest)
					io.WriteString(w, text)
				default:
					io.WriteString(w, answer)
				}
			})
			e, err := openOn(t, []string{withAuth(s.URL, "user", password)}, client.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
			if err != nil {
				t.Fatal(err)
			}
			broken.Store(true)
			all.Go(func() {
				_, exec := e.Exec(t.Context(), insert("a"))
				_, query := e.Query(within(t, time.Second), engine.Linearizable, []engine.Statement{{SQL: "SELECT 2"}})
				for call, err := range map[string]error{"Exec": exec, "Query": query, "Define": e.Define(within(t, time.Second), []string{schema})} {
					if err == nil {
						t.Errorf("%s in %s, %s: no error", name, where, call)
						continue
					}
					said := fmt.Sprintf("%v %+v %#v", err, err, err)
					if strings.Contains(said, "p@ss") || strings.Contains(said, header[6:]) {
						t.Errorf("%s in %s, %s gives the password away: %.300s", name, where, call, said)
					}
					if said := err.Error(); len(said) > 1300 || strings.ContainsAny(strings.TrimSpace(said), "\r\x1b") || strings.Contains(said, "\n2026") {
						t.Errorf("%s in %s, %s: %d bytes, %.300q", name, where, call, len(said), said)
					}
					var refused *engine.StatementError
					if errors.As(err, &refused) && (len(refused.Message) > 1<<10 || strings.Contains(refused.Message, "p@ss")) {
						t.Errorf("%s in %s, %s: %.300q", name, where, call, refused.Message)
					}
				}
				if strings.Contains(log.String(), "p@ss") {
					t.Errorf("the log gives the password away: %.300s", log.String())
				}
				e.Close()
			})
		}
	}
}

// A list of nodes cannot keep the client busy, nor make it contact thousands of addresses.
func TestHugeListOfNodesIsRefused(t *testing.T) {
	var list strings.Builder
	list.WriteString("{")
	for i := range 60_000 {
		fmt.Fprintf(&list, `"n%d":{"api_addr":"http://10.%d.%d.%d:4001","reachable":true},`, i, i>>16, i>>8&255, i&255)
	}
	list.WriteString(`"n":{}}`)
	for name, body := range map[string]string{"60,000": list.String(), "6,000": list.String()[:strings.Index(list.String(), `,"n6000"`)] + "}"} {
		s := newScript(t, func(w http.ResponseWriter, r logged) {
			if r.path == "/nodes" {
				io.WriteString(w, body)
				return
			}
			io.WriteString(w, oneResult)
		})
		began := time.Now()
		e, err := client.Open(within(t, 2*time.Second), []string{s.URL}, client.WithDialContext(testkit.DialOnly(t, s.URL)))
		if err != nil {
			t.Fatalf("%s nodes: %v after %v", name, err, time.Since(began))
		}
		if nodes := strings.Count(e.String(), "http://"); nodes != 1 {
			t.Errorf("%s nodes: %d were taken over", name, nodes)
		}
		e.Close()
	}
}

func TestConfiguredNodesOnly(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		e, err := client.Open(t.Context(), c.URLs()[:2], client.WithDialContext(c.DialContext), client.WithConfiguredNodesOnly())
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		c.Elect(1)
		if _, err := e.Exec(within(t, time.Second), count("a")); err != nil {
			t.Error(err)
		}
		c.Elect(2)
		c.ResetLog()
		_, err = e.Exec(within(t, time.Second), count("a"))
		wantKinds(t, err, engine.ErrNotApplied)
		for _, r := range c.Log() {
			if r.Node == c.Node(2).ID() {
				t.Errorf("%s was asked, which was not configured", r.Node)
			}
		}
	})
}

// The largest answers, of the shapes that take the most memory for their size, cost a known
// multiple of what WithMaxResponse allows.
func TestMemoryOfAnAnswerIsBounded(t *testing.T) {
	testkit.Slow(t)
	const limit = 4 << 20
	for name, shape := range map[string][3]string{
		"rows":    {`{"results":[{"columns":["a"],"types":["integer"],"values":[`, `[1],`, `]}]}`},
		"empty":   {`{"results":[{"columns":["a"],"types":["integer"],"values":[`, `[],`, `]}]}`},
		"texts":   {`{"results":[{"columns":["a"],"types":["text"],"values":[`, `["ab"],`, `]}]}`},
		"columns": {`{"results":[{"columns":[`, `"",`, `]}]}`},
		"types":   {`{"results":[{"types":[`, `"",`, `]}]}`},
		"results": {`{"results":[`, `{},`, `]}`},
		"escapes": {`{"results":[{"columns":["a"],"types":["text"],"values":[["`, `\n`, `"]]}]}`},
		"error":   {`{"results":[],"error":"`, `\n`, `"}`},
	} {
		var size atomic.Int64
		s := newScript(t, func(w http.ResponseWriter, r logged) {
			if size.Load() == 0 || strings.Contains(string(r.body), `["SELECT 1"]`) {
				io.WriteString(w, oneResult)
				return
			}
			units := (int(size.Load()) - len(shape[0]) - len(shape[2])) / len(shape[1])
			io.WriteString(w, shape[0])
			io.WriteString(w, strings.TrimSuffix(strings.Repeat(shape[1], units), ","))
			io.WriteString(w, shape[2])
		})
		e, err := openOn(t, []string{s.URL}, client.WithMaxResponse(limit))
		if err != nil {
			t.Fatal(err)
		}
		cost := func(call string, n int64, do func() error) {
			size.Store(n)
			var before, after runtime.MemStats
			gc := debug.SetGCPercent(-1) // all that is allocated counts, that of the server too
			defer debug.SetGCPercent(gc)
			runtime.ReadMemStats(&before)
			err := do()
			runtime.ReadMemStats(&after)
			times := float64(after.TotalAlloc-before.TotalAlloc) / limit
			t.Logf("%s, %s: %.1f times the limit, %.100v", name, call, times, err)
			if times > 7 {
				t.Errorf("%s, %s took %.1f times the limit", name, call, times)
			}
		}
		cost("Query", limit, func() error {
			_, err := e.Query(within(t, 30*time.Second), engine.Linearizable, []engine.Statement{{SQL: "SELECT 2"}})
			return err
		})
		e.Close()
	}
}

// A wrong address is reported at once, not when Open gives up.
func TestOpenLogsTheFirstFailure(t *testing.T) {
	var log testkit.Buffer
	logger := slog.New(slog.NewTextHandler(&log, nil))
	_, err := client.Open(within(t, 500*time.Millisecond), []string{"http://node.test:4001"}, client.WithLogger(logger), client.WithDialContext(testkit.NewDialer(t).DialContext))
	wantKinds(t, err, engine.ErrNotApplied, engine.ErrUnavailable)
	if n := strings.Count(log.String(), "trying again"); n != 1 || !strings.Contains(log.String(), "connection refused") {
		t.Errorf("%d lines: %s", n, log.String())
	}
}
