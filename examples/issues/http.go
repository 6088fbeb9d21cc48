package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

func (t *tracker) routes() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /{tenant}/{project}/issues", t.postIssue)
	mux.HandleFunc("GET /{tenant}/{project}/issues", t.listIssues)
	mux.HandleFunc("PATCH /{tenant}/{project}/issues/{id}", t.patchIssue)
	mux.HandleFunc("GET /{tenant}/{project}/issues/{id}", func(w http.ResponseWriter, r *http.Request) {
		record, err := t.get(r.Context(), projectOf(r), r.PathValue("id"))
		respondWithETag(w, record, err)
	})
	mux.HandleFunc("GET /{tenant}/{project}/counts", func(w http.ResponseWriter, r *http.Request) {
		counts, err := t.count(r.Context(), projectOf(r))
		respond(w, counts, err)
	})
	mux.HandleFunc("DELETE /{tenant}/{project}", func(w http.ResponseWriter, r *http.Request) {
		removed, err := t.deleteProject(r.Context(), projectOf(r))
		respond(w, removed, err)
	})
	return http.MaxBytesHandler(mux, 1<<16)
}

func projectOf(r *http.Request) Project {
	return Project{r.PathValue("tenant"), r.PathValue("project")}
}

var errBadJSON = fmt.Errorf("%w: send a JSON object with title, open, priority or tags", store.ErrInvalid)

func (t *tracker) postIssue(w http.ResponseWriter, r *http.Request) {
	var details Details
	if json.NewDecoder(r.Body).Decode(&details) != nil {
		fail(w, errBadJSON)
		return
	}
	record, err := t.create(r.Context(), projectOf(r), details)
	respondWithETag(w, record, err)
}

func (t *tracker) listIssues(w http.ResponseWriter, r *http.Request) {
	p, form := projectOf(r), r.URL.Query()
	q := t.newest(p)
	if form.Has("tag") {
		q = t.tagged(p, form.Get("tag"))
	} else if form.Get("sort") == "priority" {
		q = t.mostUrgent(p, !form.Has("closed"))
	}
	page, err := t.page(r.Context(), q, form.Get("cursor"))
	respond(w, page, err)
}

func (t *tracker) patchIssue(w http.ResponseWriter, r *http.Request) {
	var patch json.RawMessage
	if json.NewDecoder(r.Body).Decode(&patch) != nil {
		fail(w, errBadJSON)
		return
	}
	record, err := t.edit(r.Context(), projectOf(r), r.PathValue("id"), ifMatchOf(r), func(d *Details) error {
		if json.Unmarshal(patch, d) != nil { // It leaves the fields that the patch lacks.
			return errBadJSON
		}
		return nil
	})
	respondWithETag(w, record, err)
}

// ifMatchOf returns 0 if any version will do, and -1, which no record has, for a foreign ETag.
func ifMatchOf(r *http.Request) int64 {
	etag := r.Header.Get("If-Match")
	if etag == "" || etag == "*" {
		return 0
	}
	version, err := strconv.ParseInt(strings.Trim(etag, `"`), 10, 64)
	if err != nil || version <= 0 {
		return -1
	}
	return version
}

func respondWithETag(w http.ResponseWriter, record actor.Record[Issue], err error) {
	if err == nil {
		w.Header().Set("ETag", fmt.Sprintf(`"%d"`, record.Version))
	}
	respond(w, record, err)
}

func respond[T any](w http.ResponseWriter, result T, err error) {
	if err != nil {
		fail(w, err)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(result) // It fails only if the client has left.
}

func fail(w http.ResponseWriter, err error) {
	switch {
	case errors.Is(err, store.ErrNotFound):
		http.Error(w, "no such issue", http.StatusNotFound)
	case errors.Is(err, errChanged):
		http.Error(w, err.Error(), http.StatusPreconditionFailed)
	case errors.Is(err, store.ErrInvalid):
		http.Error(w, err.Error(), http.StatusBadRequest)
	default:
		log.Print(err)
		http.Error(w, "the request was not confirmed", http.StatusServiceUnavailable)
	}
}
