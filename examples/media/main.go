// Media encodes each uploaded video in three sizes, as subprocesses, two at once on a machine and paying customers first.
// It uploads four videos over HTTP, cancels one, replaces its worker in the middle, and draws their progress on standard error.
//
//	go run ./examples/media
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

var quiet = fleet.WithLogger(slog.New(slog.DiscardHandler))

func main() {
	if os.Getenv(encoderEnv) != "" {
		os.Exit(standIn(os.Args[1], os.Args[2]))
	}
	ctx := context.Background()
	folder := must(os.MkdirTemp("", "media"))
	defer os.RemoveAll(folder)
	database := sqlite.File(filepath.Join(folder, "media.db"))

	web := must(fleet.Open(ctx, database, quiet))
	defer web.Close(ctx)
	server := httptest.NewServer(newAPI(web, folder))
	defer server.Close()
	c := customer{server.Client(), server.URL}

	worker := startWorker(ctx, database)
	videos := []upload{
		{"holiday", c.upload("free", "video of a holiday")},
		{"mistake", c.upload("free", "video of the floor")},
		{"letter", c.upload("free", "a letter")},
		{"advert", c.upload("paid", "video of a teapot")},
	}
	c.cancel(videos[1].id)

	c.watch(videos, func(seen []status) bool { return seen[0].State.Done > 0 })
	// A deployment. What the old worker cannot finish in its grace period begins again on the new one.
	check(worker.Close(ctx))
	worker = startWorker(ctx, database)
	defer worker.Close(ctx)

	seen := c.watch(videos, allEnded)
	fmt.Fprintln(os.Stderr)
	for i, video := range videos {
		fmt.Printf("%s: %s\n", video.name, strings.ToLower(string(seen[i].Status)))
	}
}

func startWorker(ctx context.Context, database engine.Source) *fleet.Fleet {
	f := must(fleet.Open(ctx, database, quiet, fleet.WithGrace(100*time.Millisecond)))
	define(f, encodeInSubprocess)
	go func() {
		if err := f.Run(ctx); !errors.Is(err, store.ErrClosed) {
			log.Fatal(err)
		}
	}()
	return f
}

type upload struct{ name, id string }

// status is the answer to a GET of a video.
type status struct {
	Status store.Status
	State  Progress
}

func allEnded(seen []status) bool {
	for _, s := range seen {
		if !s.Status.Finished() {
			return false
		}
	}
	return true
}

// customer uses the API as a browser would.
type customer struct {
	client *http.Client
	url    string
}

func (c customer) request(method, path, body string) []byte {
	response := must(c.client.Do(must(http.NewRequest(method, c.url+path, strings.NewReader(body)))))
	defer response.Body.Close()
	answer := must(io.ReadAll(response.Body))
	if response.StatusCode >= 300 {
		log.Fatalf("%s %s: %s: %s", method, path, response.Status, answer)
	}
	return answer
}

func (c customer) upload(plan, content string) (id string) {
	return string(c.request("POST", "/videos?plan="+plan, content))
}

func (c customer) cancel(id string) { c.request("DELETE", "/videos/"+id, "") }

func (c customer) status(id string) (s status) {
	check(json.Unmarshal(c.request("GET", "/videos/"+id, ""), &s))
	return s
}

// watch draws a bar for each video until it has seen enough.
func (c customer) watch(videos []upload, enough func([]status) bool) []status {
	for {
		var seen []status
		line := "\r"
		for _, video := range videos {
			s := c.status(video.id)
			seen = append(seen, s)
			line += fmt.Sprintf("%s [%-9s]  ", video.name, strings.Repeat("###", s.State.Done))
		}
		fmt.Fprint(os.Stderr, line)
		if enough(seen) {
			return seen
		}
		time.Sleep(100 * time.Millisecond)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
