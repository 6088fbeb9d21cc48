package shape

import (
	"context"
	"strconv"
	"strings"
)

// The definition and the kind of the events that most shapes send.
const jobs, jobKind = "d0", "job"

// window is how many events a sender has outstanding.
const window = 2000

type job struct {
	Sent int64 `json:",omitempty"` // Unix nanoseconds
}

// counter is a state of 0.5 KB.
type counter struct {
	N   int
	Pad string
}

var pad = strings.Repeat("0123456789abcdef", 31)

func (c *counter) count() { c.N, c.Pad = c.N+1, pad }

// id scatters numbers over the index, as the ids of an application are.
func id(i int) string { return strconv.FormatUint(uint64(i+1)*0x9e3779b97f4a7c15, 16) }

// signals let handlers tell a shape that they have run, so that it need not poll the database
// while it measures.
type signals chan struct{}

// give never blocks, since a handler may run again for an event.
func (s signals) give() {
	select {
	case s <- struct{}{}:
	default:
	}
}

func (s signals) take(ctx context.Context, n int) error {
	for range n {
		select {
		case <-s:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
