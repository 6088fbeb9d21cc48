package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"strconv"
	"strings"

	"github.com/quorate/quorate/store"
)

func (s *service) routes() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /invoices", s.postInvoice)
	mux.HandleFunc("GET /invoices/{id}", s.getInvoice)
	mux.HandleFunc("PUT /invoices/{id}/note", s.putNote)
	mux.HandleFunc("POST /invoices/{id}/payment", func(w http.ResponseWriter, r *http.Request) {
		invoice, err := s.pay(r.Context(), r.PathValue("id"))
		respond(w, invoice, err)
	})
	mux.HandleFunc("GET /customers/{customer}/invoices", func(w http.ResponseWriter, r *http.Request) {
		records, err := s.invoicesOf(r.Context(), r.PathValue("customer"))
		respond(w, records, err)
	})
	return http.MaxBytesHandler(mux, 1<<16)
}

func (s *service) postInvoice(w http.ResponseWriter, r *http.Request) {
	var request Invoice
	if err := json.NewDecoder(r.Body).Decode(&request); err != nil || request.Customer == "" {
		http.Error(w, "send a JSON object with Customer and Total", http.StatusBadRequest)
		return
	}
	id, err := s.create(r.Context(), request.Customer, request.Total)
	respond(w, id, err)
}

func (s *service) getInvoice(w http.ResponseWriter, r *http.Request) {
	record, err := s.invoices.Load(r.Context(), r.PathValue("id")).Await(r.Context())
	if err == nil {
		setETag(w, record.Version)
	}
	respond(w, record.Value, err)
}

func (s *service) putNote(w http.ResponseWriter, r *http.Request) {
	ifMatch, err := strconv.ParseInt(strings.Trim(r.Header.Get("If-Match"), `"`), 10, 64)
	if err != nil {
		http.Error(w, "send the invoice's ETag in If-Match", http.StatusPreconditionRequired)
		return
	}
	var note string
	if err := json.NewDecoder(r.Body).Decode(&note); err != nil {
		http.Error(w, "send a JSON string", http.StatusBadRequest)
		return
	}
	version, err := s.setNote(r.Context(), r.PathValue("id"), ifMatch, note)
	if err == nil {
		setETag(w, version)
	}
	respond(w, note, err)
}

func setETag(w http.ResponseWriter, version int64) {
	w.Header().Set("ETag", fmt.Sprintf(`"%d"`, version))
}

// respond sends the result as JSON, or the status code for err.
func respond[T any](w http.ResponseWriter, result T, err error) {
	switch {
	case err == nil:
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(result) // It fails only if the client has left.
	case errors.Is(err, store.ErrNotFound):
		http.Error(w, "no such invoice", http.StatusNotFound)
	case errors.Is(err, store.ErrConflict):
		http.Error(w, "the invoice has changed", http.StatusPreconditionFailed)
	case errors.Is(err, store.ErrInvalid):
		http.Error(w, err.Error(), http.StatusBadRequest)
	default:
		log.Print(err)
		http.Error(w, "the request was not confirmed", http.StatusServiceUnavailable)
	}
}
