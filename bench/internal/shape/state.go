package shape

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/meter"
)

type stateCase struct{ bytes, executions, turns int }

func stateSizes(ctx context.Context, m *measurement) error {
	return interleave(ctx, m, []stateCase{{500, 1000, 10}, {5000, 400, 8}, {50_000, 100, 5}, {500_000, 16, 4}}, stateSize)
}

// stateSize gives each execution one event in a turn, so each event has a commit of its own.
func stateSize(ctx context.Context, t *trial, c stateCase) error {
	c = stateCase{t.scaled(c.bytes), t.scaled(c.executions), t.scaled(c.turns)}
	first, err := newOrder(c.bytes)
	if err != nil {
		return err
	}
	handled := make(signals, c.executions)
	fleet.On(fleet.Define[order](t.fleet, jobs), jobKind, func(_ context.Context, s *fleet.Step[order], _ job) error {
		if s.State.N == 0 {
			s.State = first
		}
		s.State.N++
		handled.give()
		return nil
	})
	t.background(ctx, t.fleet.Run)
	turns := func(n int) error {
		for range n {
			if err := sendJobs(ctx, t.fleet, c.executions, c.executions, 0); err != nil {
				return err
			}
			if err := handled.take(ctx, c.executions); err != nil {
				return err
			}
			if err := t.drain(ctx); err != nil {
				return err
			}
		}
		return nil
	}
	if err := turns(1); err != nil {
		return err
	}
	s, err := t.measure(ctx, func() error { return turns(c.turns) })
	if err != nil {
		return err
	}
	n := c.executions * c.turns
	plain, err := plainJSON(first, n)
	if err != nil {
		return err
	}
	record := t.column(fmt.Sprint("bytes=", c.bytes))
	record.cost(s, n)
	record("json_cpu_us", float64(plain.Microseconds())/float64(n))
	record.quotient("ratio", s.cost[cpuTime], float64(plain.Microseconds()))
	return t.verify(ctx, n+c.executions)
}

// plainJSON returns the CPU time of decoding, changing and encoding an order n times.
func plainJSON(first order, n int) (time.Duration, error) {
	text, err := json.Marshal(first)
	if err != nil {
		return 0, err
	}
	before := meter.Read()
	for range n {
		var o order
		if err := json.Unmarshal(text, &o); err != nil {
			return 0, err
		}
		o.N++
		if text, err = json.Marshal(o); err != nil {
			return 0, err
		}
	}
	return meter.Read().Since(before).CPU, nil
}

// order is a state with the mix of types that applications have.
type order struct {
	N        int
	Customer struct{ Name, Mail string }
	Items    []item
}

type item struct {
	SKU, Note string
	Count     int
	Price     float64
	Tags      []string
	Options   map[string]string
	Shipment  struct {
		Carrier string
		At      time.Time
	}
}

// newOrder returns an order of about so many bytes of JSON.
func newOrder(bytes int) (o order, err error) {
	r := rand.New(rand.NewPCG(1, 2))
	words := strings.Fields("please leave the parcel at door gift wrap fragile call before noon second floor blue large")
	word := func() string { return words[r.IntN(len(words))] }
	o.Customer.Name, o.Customer.Mail = "customer 42", "c42@example.com"
	for size := 180; size < bytes; {
		it := item{
			SKU: id(r.Int()), Note: word() + " " + word() + " " + word(), Count: r.IntN(9), Price: float64(r.IntN(1e4)) / 100,
			Tags: []string{word(), word()}, Options: map[string]string{"colour": word(), "size": word()},
		}
		it.Shipment.Carrier, it.Shipment.At = word(), time.Unix(17e8+r.Int64N(1e7), 0).UTC()
		text, err := json.Marshal(it)
		if err != nil {
			return o, err
		}
		o.Items, size = append(o.Items, it), size+len(text)+1
	}
	return o, nil
}
