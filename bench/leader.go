package main

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// leading is the node of rqlite that leads.
type leading struct {
	url        string
	logEntries int64 // in its Raft log so far
}

// leader finds the leader, and waits if an election is under way. A stalled disk can cause one during a measurement.
func leader(ctx context.Context, urls []string) (leading, error) {
	const longestElection = 15 * time.Second
	began := time.Now()
	for {
		l, err := askNodes(ctx, urls)
		if err == nil || time.Since(began) > longestElection || !retry.Sleep(ctx, 100*time.Millisecond) {
			return l, err
		}
	}
}

func askNodes(ctx context.Context, urls []string) (leading, error) {
	var errs []error
	for _, url := range urls {
		var raft struct {
			State string
			Last  json.Number `json:"last_log_index"`
		}
		if err := getJSON(ctx, url+"/status?key=store.raft", &raft); err != nil {
			errs = append(errs, err)
		} else if raft.State == "Leader" {
			n, err := raft.Last.Int64()
			return leading{url, n}, err
		}
	}
	return leading{}, errors.Join(append(errs, errors.New("none of the nodes leads"))...)
}

func getJSON(ctx context.Context, url string, answer any) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	return json.NewDecoder(resp.Body).Decode(answer)
}
