package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/quorate/quorate/internal/testing/delay"
	"github.com/quorate/quorate/store/engine"
)

// openQueued opens callers that post each commit to the leader's write queue and wait until the
// queue was flushed. The server merges what is queued, by default 128 requests or 50 ms, and
// throws the results away: a lost compare-and-swap goes unnoticed, and a commit is no
// transaction unless the node has a flag for it.
func openQueued(ctx context.Context, env *environment) (target, error) {
	t, err := openStore(ctx, env, 0)
	if err != nil {
		return nil, err
	}
	leader, err := leader(ctx, env.backend.Where)
	if err != nil {
		return nil, errors.Join(err, t.close(ctx))
	}
	t.steps = func(o *op, callers int) []step {
		client := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: callers, IdleConnTimeout: time.Second, DialContext: delay.Dialer(env.backend.RTT)}}
		out := make([]step, callers)
		for i := range out {
			h := t.hand(i, callers)
			out[i] = step{1, func(ctx context.Context) error {
				t.counts.Requests.Add(1)
				return post(ctx, client, leader.url+"/db/execute?queue&wait&timeout=30s", h.commits(o, 1))
			}}
		}
		return out
	}
	return t, nil
}

func post(ctx context.Context, client *http.Client, url string, stmts []engine.Statement) error {
	list := make([][]any, len(stmts))
	for i, s := range stmts {
		list[i] = []any{s.SQL}
		for _, v := range s.Args {
			list[i] = append(list[i], plain(v))
		}
	}
	body, err := json.Marshal(list)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	var answer struct{ Error string }
	if err := json.NewDecoder(resp.Body).Decode(&answer); err != nil || answer.Error != "" {
		return fmt.Errorf("queued write: %s, %s, %w", resp.Status, answer.Error, err)
	}
	return nil
}

// plain returns a value as JSON has it.
func plain(v engine.Value) any {
	if n, ok := v.Int(); ok {
		return n
	}
	if f, ok := v.Float(); ok {
		return f
	}
	text, _ := v.Text()
	return text
}
