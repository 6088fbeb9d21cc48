package client_test

import (
	"bufio"
	"bytes"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// answers are what rqlite 10 said, headers and all. Some repeat the password, as a proxy does that
// shows the request.
var answers = []string{
	"200 OK\r\nContent-Type: application/json; charset=utf-8\r\nX-Rqlite-Version: v10.2.7\r\nX-Rqlite-Served-By: node:4001\r\nContent-Length: 52\r\n\r\n" +
		`{"results":[{"last_insert_id":1,"rows_affected":1}]}`,
	"200 OK\r\nX-Rqlite-Version: v10.2.7\r\nTransfer-Encoding: chunked\r\n\r\n" +
		"67\r\n" + `{"results":[{"columns":["id","n"],"types":["text","integer"],"values":[["a\u003c",9223372036854775807]]}]}`[:103] + "\r\n0\r\n\r\n",
	"200 OK\r\nX-Rqlite-Version: v10.2.7\r\nConnection: close\r\n\r\n" +
		`{"results":[{"columns":["b","r"],"types":["blob","real"],"values":[["AP8=",1],["x",-0.5e3]]}]}`,
	"200 OK\r\nConnection: close\r\n\r\n" + `{"results":[{"error":"no such column: PASSWORD"}]}`,
	"200 OK\r\nConnection: close\r\n\r\n" + `{"results":[{"erRor":"no such column: PASSWORD"}]}`,
	"200 OK\r\nConnection: close\r\n\r\n" + `{"results":[{"error":"duplicate column name: one"}]}`,
	"200 OK\r\nConnection: close\r\n\r\n" + `{"results":[],"error":"leadership lost while committing log"}`,
	"200 OK\r\nConnection: close\r\n\r\n" + `{"results":[],"error":"unable to store logs within log store, err: \"write PASSWORD: no space left on device\""}`,
	"200 OK\r\nConnection: close\r\n\r\n" +
		`{"n1":{"id":"n1","api_addr":"http://node:4001","reachable":true,"leader":true},"n2":{"id":"n2","api_addr":"http://PASSWORD:4001","reachable":true,"leader":false}}`,
	"301 Moved Permanently\r\nLocation: http://other:4001/db/execute?redirect\r\nContent-Length: 0\r\n\r\n",
	"301 Moved Permanently\r\nLocation: http://user:PASSWORD@node:4001/db/execute\r\nContent-Length: 0\r\n\r\n",
	"400 Bad Request\r\nConnection: close\r\n\r\n<pre>Authorization: Basic HEADER\r\n\x1b[31m</pre>",
	"401 Unauthorized\r\nWww-Authenticate: Basic realm=\"rqlite\"\r\nContent-Length: 0\r\n\r\n",
	"503 Service Unavailable\r\nContent-Length: 17\r\n\r\nleader not found\n",
	"200 OK\r\nContent-Length: 99999999999\r\n\r\n{",
	"200 OK\r\nPASSWORD\r\n\r\n",
}

// FuzzAnswers gives changed answers to every call of an engine: none panics, hangs, takes much memory
// or says the password.
func FuzzAnswers(f *testing.F) {
	const password = "p@ss/w%rd"
	header := base64.StdEncoding.EncodeToString([]byte("user:" + password))
	for _, a := range answers {
		f.Add([]byte(strings.NewReplacer("PASSWORD", password, "HEADER", header).Replace(a)))
	}
	f.Fuzz(func(t *testing.T, answer []byte) {
		faketime.Test(t, func(t *testing.T) {
			var changed atomic.Bool
			var requests atomic.Int64
			serve := func(conn net.Conn) {
				defer conn.Close()
				r := bufio.NewReader(conn)
				for {
					req, err := http.ReadRequest(r)
					if err != nil {
						return
					}
					if _, err := io.Copy(io.Discard, req.Body); err != nil {
						return
					}
					requests.Add(1)
					reply := []byte(answers[0])
					if changed.Load() {
						reply = answer
					}
					if _, err := conn.Write(append([]byte("HTTP/1.1 "), reply...)); err != nil || strings.Contains(string(reply), "Connection: close") {
						return
					}
				}
			}
			dial := func(context.Context, string, string) (net.Conn, error) {
				near, far := net.Pipe()
				go serve(far)
				return near, nil
			}
			var log testkit.Buffer
			urls := []string{withAuth("http://node:4001", "user", password)}
			opts := []client.Option{client.WithDialContext(dial), client.WithLogger(slog.New(slog.NewTextHandler(&log, nil))), client.WithMaxResponse(1 << 20)}
			e, err := client.Open(t.Context(), urls, opts...)
			if err != nil {
				t.Fatal(err)
			}
			defer e.Close()
			changed.Store(true)
			for name, call := range map[string]func(ctx context.Context) error{
				"Open": func(ctx context.Context) error {
					other, err := client.Open(ctx, urls, opts...)
					if err == nil {
						fmt.Fprintln(&log, other)
						other.Close()
					}
					return err
				},
				"Exec": func(ctx context.Context) error {
					_, err := e.Exec(ctx, append(insert("a"), engine.Statement{SQL: "DELETE FROM t RETURNING id", Returning: true}))
					return err
				},
				"Query": func(ctx context.Context) error {
					_, err := e.Query(ctx, engine.Linearizable, selectOne)
					return err
				},
				"Define": func(ctx context.Context) error { return e.Define(ctx, []string{schema}) },
				"Ping":   e.Ping,
			} {
				var before, after runtime.MemStats
				runtime.ReadMemStats(&before)
				sent, began := requests.Load(), time.Now()
				err := call(within(t, time.Second))
				took, n := time.Since(began), requests.Load()-sent+10
				runtime.ReadMemStats(&after)
				if took > 5*time.Second {
					t.Errorf("%s took %v", name, took)
				}
				if bytes := int64(after.TotalAlloc - before.TotalAlloc); bytes > n<<21 {
					t.Errorf("%s took %d bytes for %d requests", name, bytes, n)
				}
				if n > 200 {
					t.Errorf("%s sent %d requests in a second", name, n)
				}
				said := fmt.Sprintf("%v %+v %#v %v", err, err, err, e)
				if strings.Contains(said, password) || strings.Contains(said, header) {
					t.Errorf("%s gives the password away: %s", name, said)
				}
			}
			if strings.Contains(log.String(), password) || strings.Contains(log.String(), header) {
				t.Errorf("the log gives the password away: %s", log.String())
			}
		})
	})
}

// FuzzStore changes true answers at random below a whole store: each call ends, none says the
// password, and the store works as soon as the answers are true again.
func FuzzStore(f *testing.F) {
	const password = "p@ss/w%rd"
	for seed := range uint64(20) {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, seed uint64) {
		faketime.Test(t, func(t *testing.T) {
			c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.BasicAuth("user", password))
			var log testkit.Buffer
			e := open(t, c, client.WithBasicAuth("user", password), client.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
			s, err := store.New(t.Context(), e)
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			first := store.NewExecution("first")
			if _, err := s.Save(t.Context(), first); err != nil {
				t.Fatal(err)
			}
			random := rand.New(rand.NewPCG(seed, 0))
			var mu sync.Mutex
			changes := c.Inject(rqlitetest.Match{}, rqlitetest.Edit(func(r *rqlitetest.Response) {
				mu.Lock()
				defer mu.Unlock()
				r.Body = changed(random, r.Body, password)
			}))
			for range 3 {
				useStore(t, s, first.ID, 5*time.Second, password)
			}
			if changes.Hits() < 18 {
				t.Errorf("%d answers were changed", changes.Hits())
			}
			changes.Remove()
			if _, err := s.Load(within(t, 10*time.Second), first.ID); err != nil {
				t.Errorf("with true answers again: %v", err)
			}
			if strings.Contains(log.String(), password) {
				t.Errorf("the log gives the password away: %s", log.String())
			}
		})
	})
}

// useStore makes each kind of call once. None may hang or say the password.
func useStore(t *testing.T, s *store.Store, id string, limit time.Duration, password string) {
	for name, call := range map[string]func(ctx context.Context) error{
		"Commit": func(ctx context.Context) error {
			_, err := s.Commit(ctx, &store.Commit{Execution: store.NewExecution("next"), ProcessedEvent: "e", Timers: []store.TimerOp{store.Schedule("t", time.Now())}})
			return err
		},
		"Update": func(ctx context.Context) error {
			_, err := s.Update(ctx, id, func(*store.Commit) error { return nil })
			return err
		},
		"Load":          func(ctx context.Context) error { _, err := s.LoadForEvent(ctx, id, "e"); return err },
		"List":          func(ctx context.Context) error { _, err := s.List(ctx, store.ListQuery{}); return err },
		"DueTimers":     func(ctx context.Context) error { _, err := s.DueTimers(ctx, store.TimerQuery{}); return err },
		"PendingOutbox": func(ctx context.Context) error { _, err := s.PendingOutbox(ctx, store.OutboxQuery{}); return err },
	} {
		began := time.Now()
		err := call(within(t, limit))
		if took := time.Since(began); took > limit+time.Second {
			t.Errorf("%s took %v", name, took)
		}
		if said := fmt.Sprintf("%v %+v", err, err); strings.Contains(said, password) {
			t.Errorf("%s gives the password away: %s", name, said)
		}
	}
}

// TestChangedAnswersOfARealServer is FuzzStore with a real rqlited behind a proxy that changes
// what it says, for a few seeds.
func TestChangedAnswersOfARealServer(t *testing.T) {
	const password = "p@ss/w%rd"
	cluster, err := rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	node, err := url.Parse(cluster.URLs()[0])
	if err != nil {
		t.Fatal(err)
	}
	var lies atomic.Bool
	var mu sync.Mutex
	random := rand.New(rand.NewPCG(1, 0))
	proxy := httputil.NewSingleHostReverseProxy(node)
	proxy.ModifyResponse = func(r *http.Response) error {
		body, err := io.ReadAll(r.Body)
		if err != nil || !lies.Load() {
			r.Body = io.NopCloser(bytes.NewReader(body))
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		body = changed(random, body, password)
		r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
		r.Header.Set("Content-Length", strconv.Itoa(len(body)))
		return nil
	}
	front := httptest.NewServer(proxy)
	defer front.Close()
	var log testkit.Buffer
	e, err := client.Open(t.Context(), []string{front.URL}, client.WithConfiguredNodesOnly(), client.WithDialContext(testkit.DialOnly(t, front.URL)),
		client.WithBasicAuth("user", password), client.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	s, err := store.New(t.Context(), e)
	if err != nil {
		t.Fatal(err)
	}
	first := store.NewExecution("first")
	if _, err := s.Save(t.Context(), first); err != nil {
		t.Fatal(err)
	}
	lies.Store(true)
	for range 20 {
		useStore(t, s, first.ID, 300*time.Millisecond, password)
	}
	lies.Store(false)
	if _, err := s.Load(within(t, 20*time.Second), first.ID); err != nil {
		t.Errorf("with true answers again: %v", err)
	}
	if strings.Contains(log.String(), password) {
		t.Errorf("the log gives the password away: %s", log.String())
	}
}

// changed returns a text with some bytes changed, left out, doubled or put in.
func changed(random *rand.Rand, text []byte, insert string) []byte {
	text = bytes.Clone(text)
	for range random.IntN(4) {
		from := random.IntN(len(text) + 1)
		to := min(len(text), from+random.IntN(20))
		switch random.IntN(4) {
		case 0:
			for i := from; i < to; i++ {
				text[i] ^= 1 << random.IntN(8)
			}
		case 1:
			text = slices.Delete(text, from, to)
		case 2:
			text = slices.Insert(text, from, bytes.Clone(text[from:to])...)
		case 3:
			text = slices.Insert(text, from, []byte(insert)...)
		}
	}
	return text
}
