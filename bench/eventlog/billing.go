package main

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/workspace"
)

type order struct {
	Customer string `json:"customer"`
	Cents    int64  `json:"cents"`
}

func newOrder() workspace.Entry {
	const format = `{"type":"order:placed","customer":"customer-%d","cents":%d,"note":"leave it with the neighbours"}`
	return workspace.Entry{ID: workspace.NewID(), Event: fmt.Appendf(nil, format, rand.N(100), rand.N(10_000))}
}

func totalsOf(events []workspace.Envelope) (map[string]int64, error) {
	totals := make(map[string]int64)
	for _, e := range events {
		o, err := workspace.Decode[order](e)
		if err != nil {
			return nil, err
		}
		totals[o.Customer] += o.Cents
	}
	return totals, nil
}

func addDocuments(totals map[string]int64, docs []workspace.Document) error {
	for _, d := range docs {
		var cents int64
		if err := json.Unmarshal(d.Value, &cents); err != nil {
			return err
		}
		totals[d.Name] += cents
	}
	return nil
}

// consumer keeps the totals in documents whose kind is its name.
type consumer struct {
	ws   *workspace.Store
	ref  workspace.Ref
	name string

	seen   atomic.Int64    // the last position that the handler got
	ended  context.Context // its cause is what Consume returned
	cancel context.CancelFunc
}

func startConsumer(ctx context.Context, ws *workspace.Store, ref workspace.Ref, name string) *consumer {
	ctx, cancel := context.WithCancel(ctx)
	ended, end := context.WithCancelCause(context.Background())
	c := &consumer{ws: ws, ref: ref, name: name, ended: ended, cancel: cancel}
	go func() { end(ws.Consume(ctx, ref, name, c.handle)) }()
	return c
}

func (c *consumer) stop() {
	c.cancel()
	<-c.ended.Done()
}

func (c *consumer) handle(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error {
	totals, err := totalsOf(events)
	if err != nil {
		return err
	}
	stored, err := tx.Get(ctx, c.name, slices.Collect(maps.Keys(totals))...)
	if err != nil {
		return err
	}
	if err := addDocuments(totals, stored); err != nil {
		return err
	}
	for customer, cents := range totals {
		if err := workspace.Save(tx, c.name, customer, cents); err != nil {
			return err
		}
	}
	c.seen.Store(events[len(events)-1].Seq)
	return nil
}

// await returns once the consumer has committed a position.
func (c *consumer) await(ctx context.Context, seq int64) error {
	for retry.Sleep(c.ended, 5*time.Millisecond) {
		if c.seen.Load() < seq {
			continue
		}
		docs, err := c.ws.Get(ctx, c.ref, "position", c.name)
		if err != nil || len(docs) == 1 && string(docs[0].Value) == fmt.Sprint(seq) {
			return err
		}
	}
	return context.Cause(c.ended)
}

// verify waits until the consumers have handled a log that no longer grows, and compares their totals with it.
func verify(ctx context.Context, ws *workspace.Store, ref workspace.Ref, consumers ...*consumer) error {
	events, err := ws.Read(ctx, ref, workspace.Query{})
	if err != nil {
		return err
	}
	want, err := totalsOf(events)
	if err != nil {
		return err
	}
	for _, c := range consumers {
		if err := c.await(ctx, int64(len(events))); err != nil {
			return err
		}
		docs, err := ws.Documents(ctx, ref, c.name)
		if err != nil {
			return err
		}
		got := make(map[string]int64)
		if err := addDocuments(got, docs); err != nil {
			return err
		}
		if !maps.Equal(got, want) {
			return fmt.Errorf("consumer %s has the totals %v, want %v", c.name, got, want)
		}
	}
	return nil
}
