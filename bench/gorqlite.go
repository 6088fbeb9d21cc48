package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/rqlite/gorqlite"

	"github.com/quorate/quorate/internal/testing/delay"
	"github.com/quorate/quorate/store/engine"
)

// openGorqlite opens callers that do what a program without Quorate would: each sends one guarded
// commit per request with gorqlite. They get the leader's address and a connection each.
func openGorqlite(ctx context.Context, env *environment) (target, error) {
	leader, err := leader(ctx, env.backend.Where)
	if err != nil {
		return nil, err
	}
	client := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: slices.Max(env.cfg.callers), IdleConnTimeout: time.Second, DialContext: delay.Dialer(env.backend.RTT)}}
	conn, err := gorqlite.OpenWithClient(leader.url+"/?disableClusterDiscovery=true", client)
	if err != nil {
		return nil, errors.New("gorqlite cannot use the leader's URL") // err may quote the password
	}
	t, err := openStore(ctx, env, 0)
	if err != nil {
		return nil, err
	}
	t.steps = func(o *op, callers int) []step {
		out := make([]step, callers)
		for i := range out {
			h := t.hand(i, callers)
			out[i] = step{1, func(ctx context.Context) error {
				t.counts.Requests.Add(1)
				return commitWithGorqlite(ctx, conn, h.commits(o, 1))
			}}
		}
		return out
	}
	return t, nil
}

// commitWithGorqlite sends one transaction, whose last statement is the compare-and-swap.
func commitWithGorqlite(ctx context.Context, conn *gorqlite.Connection, stmts []engine.Statement) error {
	list := make([]gorqlite.ParameterizedStatement, len(stmts))
	for i, s := range stmts {
		list[i].Query = s.SQL
		for _, v := range s.Args {
			list[i].Arguments = append(list[i].Arguments, plain(v))
		}
	}
	results, err := conn.WriteParameterizedContext(ctx, list)
	if err != nil {
		return fmt.Errorf("gorqlite: %w", err)
	}
	if len(results) != len(list) || results[len(list)-1].RowsAffected != 1 {
		return errors.New("gorqlite: a commit lost its compare-and-swap")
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
