package shape

import (
	"context"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/retry"
)

// The definition and the kind of the events that most shapes send.
const jobs, jobKind = "d0", "job"

// window is how many events a sender has outstanding.
const window = 2000

type job struct {
	Sent  int64         `json:",omitempty"` // Unix nanoseconds, if its pickup is measured
	Takes time.Duration `json:",omitempty"`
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

// sendJobs sends n jobs to so many executions in turn. See [sendEach].
func sendJobs(ctx context.Context, f *fleet.Fleet, n, executions, rate int) error {
	return sendEach(ctx, n, rate, func(i int) *actor.DoneFuture {
		return f.Send(ctx, jobs, id(i%executions), jobKind, job{Sent: time.Now().UnixNano()})
	})
}

// sendEach calls send n times, at a rate unless that is 0, and waits until all is stored.
func sendEach(ctx context.Context, n, rate int, send func(i int) *actor.DoneFuture) error {
	began, sent := time.Now(), make([]*actor.DoneFuture, min(n, window))
	for i := range n {
		if rate > 0 {
			retry.Sleep(ctx, time.Duration(i)*time.Second/time.Duration(rate)-time.Since(began))
		}
		if i >= window {
			if _, err := sent[i%window].Await(ctx); err != nil {
				return err
			}
		}
		sent[i%window] = send(i)
	}
	_, err := actor.AwaitAll(ctx, sent...)
	return err
}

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
