//go:build extra

package calls

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store/engine"
)

const (
	roundTrip = 20 * time.Millisecond
	callers   = 1000
	// A single call is made several times, and the cheapest counts. The others may have met a cold cache or a poll.
	singleCalls = 8
	// subjects is the number of ids that a row uses.
	subjects = singleCalls + callers

	smallValue, largeValue = 100, 100_000
)

// meter measures the rows of one script, which share a database. A row may use what earlier rows have stored.
type meter struct {
	*testing.T
	far   engine.Engine // its requests are counted and delayed
	near  engine.Engine // for preparations, and for workers in other processes
	value string

	requests atomic.Int64
	table    table
}

func newMeter(t *testing.T, valueBytes int, results table) *meter {
	m := &meter{T: t, value: strings.Repeat("v", valueBytes), table: results}
	cluster := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.LogLimit(0))
	open := func(dial func(context.Context, string, string) (net.Conn, error)) engine.Engine {
		eng := must(client.Cluster(cluster.URLs(), client.WithDialContext(dial))(t.Context()))
		t.Cleanup(func() { check(eng.Close()) })
		return eng
	}
	m.near = open(cluster.DialContext)
	m.far = open(func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := cluster.DialContext(ctx, network, address)
		return farConn{conn, &m.requests}, err
	})
	return m
}

// farConn counts the requests that carry SQL, and delays each by a round trip.
type farConn struct {
	net.Conn
	requests *atomic.Int64
}

func (c farConn) Write(p []byte) (int, error) {
	if bytes.HasPrefix(p, []byte("POST /db/")) {
		c.requests.Add(1)
		time.Sleep(roundTrip)
	}
	return c.Conn.Write(p)
}

// row measures a call whose cost does not depend on the size of values. i is below [subjects].
func (m *meter) row(name string, call func(i int) error) {
	if len(m.value) == smallValue {
		m.sizedRow(name, call)
	}
}

// sizedRow measures a call that writes or reads m.value.
func (m *meter) sizedRow(name string, call func(i int) error) {
	alone := cost{math.MaxInt, math.MaxInt}
	for i := range singleCalls {
		c := m.measure(name, i, i+1, call)
		alone = cost{min(alone.requests, c.requests), min(alone.trips, c.trips)}
	}
	together := m.measure(name, singleCalls, subjects, call)
	m.table.add(name, len(m.value), figures{alone, together})
}

func (m *meter) measure(name string, from, to int, call func(i int) error) cost {
	time.Sleep(10 * roundTrip) // Earlier calls may have left requests under way.
	before, began := m.requests.Load(), time.Now()
	m.concurrently(name, from, to, call)
	return cost{int(m.requests.Load() - before), int((time.Since(began) + roundTrip/2) / roundTrip)}
}

// prepare does something for each subject, without measuring it.
func (m *meter) prepare(call func(i int) error) { m.concurrently("preparation", 0, subjects, call) }

func (m *meter) concurrently(name string, from, to int, call func(i int) error) {
	var wg sync.WaitGroup
	errs := make([]error, to)
	for i := from; i < to; i++ {
		wg.Go(func() { errs[i] = call(i) })
		time.Sleep(time.Nanosecond) // Each caller runs until it blocks, so their order is always the same.
	}
	wg.Wait()
	for i, err := range errs {
		if err != nil {
			m.Fatalf("%s, caller %d: %v", name, i, err)
		}
	}
}

// id returns the id of a subject. No id is a prefix of another.
func id(prefix string, i int) string { return fmt.Sprintf("%s%04d", prefix, i) }

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func errOf[T any](_ T, err error) error { return err }

func errOf2[T, U any](_ T, _ U, err error) error { return err }

// into returns a function that keeps the result of a call for later rows.
func into[T any](place *T) func(T, error) error {
	return func(value T, err error) error {
		*place = value
		return err
	}
}

func await[T any](future interface {
	Await(context.Context) (T, error)
}) error {
	return errOf(future.Await(context.Background()))
}

// first takes one item of a sequence.
func first[T any](items func(func(T, error) bool)) error {
	for _, err := range items {
		return err
	}
	return fmt.Errorf("the sequence is empty")
}
