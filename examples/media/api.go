package main

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"os"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

const maxUpload = 1 << 30

// api takes uploads. Its process needs the database and the folder, but not the code that encodes.
type api struct {
	fleet  *fleet.Fleet
	videos *fleet.Method[string, []string]
	folder string
}

func newAPI(f *fleet.Fleet, folder string) http.Handler {
	a := api{f, fleet.NewMethod[string, []string](f, "video", fleet.Start), folder}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /videos", a.upload)
	mux.HandleFunc("DELETE /videos/{id}", a.cancel)
	mux.Handle("GET /videos/{id}", fleethttp.New(fleethttp.Config{Authorize: everybody}, fleethttp.Read("/videos/{id}", "{id}", a.progress)))
	return mux
}

// everybody stands in for the check that a video is the customer's own.
func everybody(*http.Request, string) bool { return true }

// pays stands in for a look at the customer's plan.
func pays(r *http.Request) bool { return r.URL.Query().Get("plan") == "paid" }

// upload stores the request's body, and answers with the video's id.
func (a api) upload(w http.ResponseWriter, r *http.Request) {
	file, err := a.save(http.MaxBytesReader(w, r.Body, maxUpload))
	if err != nil {
		fail(w, err)
		return
	}
	priority := 0
	if pays(r) {
		priority = 4 // The renditions inherit it.
	}
	receipt, err := a.videos.Enqueue(r.Context(), file, fleet.Priority(priority)).Await(r.Context())
	if err != nil {
		fail(w, err)
		return
	}
	w.WriteHeader(http.StatusAccepted)
	io.WriteString(w, receipt.ID)
}

func (a api) save(body io.Reader) (string, error) {
	file, err := os.CreateTemp(a.folder, "upload-")
	if err != nil {
		return "", err
	}
	_, err = io.Copy(file, body)
	err = errors.Join(err, file.Sync(), file.Close())
	if err != nil {
		return "", errors.Join(err, os.Remove(file.Name()))
	}
	return file.Name(), nil
}

func (a api) progress(ctx context.Context, id string) (Progress, *store.Execution, error) {
	return flow.Load[Progress](ctx, a.videos, id)
}

// cancel stops the subprocesses of a video. Its renditions that wait never begin.
func (a api) cancel(w http.ResponseWriter, r *http.Request) {
	_, err := a.fleet.Cancel(r.Context(), "video", r.PathValue("id")).Await(r.Context())
	if err != nil {
		fail(w, err)
		return
	}
	w.WriteHeader(http.StatusAccepted)
}

func fail(w http.ResponseWriter, err error) {
	var tooLarge *http.MaxBytesError
	if errors.As(err, &tooLarge) {
		http.Error(w, "the video is too large", http.StatusRequestEntityTooLarge)
		return
	}
	if errors.Is(err, store.ErrInvalid) {
		http.Error(w, "that is no id of a video", http.StatusBadRequest)
		return
	}
	slog.Error("a request has failed", "error", err)
	http.Error(w, "please try again", http.StatusServiceUnavailable)
}
