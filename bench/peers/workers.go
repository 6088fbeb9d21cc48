package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/bench/internal/trouble"
)

// What a worker can be asked. It answers each request with an account.
const (
	askUsage   = "usage"
	askPickups = "pickups"
	askMemory  = "memory"
	askSend    = "send" // see [senders.work]
)

// account is what a worker has done so far.
type account struct {
	Ran        int
	CPU        time.Duration
	Picked     map[int]time.Time // by job; only for askPickups
	PeakMemory uint64            // in bytes; only for askMemory
}

// workplace is a contest that starts workers.
type workplace interface {
	work(ctx context.Context, j job, asked <-chan string) error
}

// work is a process that runs jobs, until the one that has started it ends its input.
func (c jobs) work(ctx context.Context, j job, asked <-chan string) error {
	h, lasting := newHandler(c.most(j)/2+1), context.WithoutCancel(ctx)
	q, err := c.system.openJobs(lasting, j.DB, h)
	if err != nil {
		return err
	}
	for err = q.start(lasting); err == nil && ctx.Err() == nil; {
		select {
		case <-ctx.Done():
		case request := <-asked:
			a := account{Ran: int(h.count.Load()), CPU: meter.Read().CPU, Picked: make(map[int]time.Time)}
			if request == askMemory {
				a.PeakMemory = meter.PeakMemory()
			}
			for n := 0; request == askPickups && n < len(h.picked); n++ {
				if t := h.picked[n].Load(); t != nil {
					a.Picked[n] = *t
				}
			}
			err = json.NewEncoder(os.Stdout).Encode(a)
		}
	}
	return errors.Join(err, q.close(lasting))
}

// worker is a process that works for a [workplace], with its last account.
type worker struct {
	process  *trouble.Process
	accounts chan account
	account
}

type workers []worker

// add returns when one more is at work.
func (ws *workers) add(ctx context.Context, j job) (err error) {
	w := worker{accounts: make(chan account, 1)}
	j.Worker, j.CPUProfile = true, ""
	if w.process, err = trouble.Spawn(j, trouble.Progress{Writer: os.Stderr}, func(a account) { w.accounts <- a }); err != nil {
		return err
	}
	*ws = append(*ws, w)
	return ws.ask(ctx, askUsage)
}

// ask brings all accounts up to date.
func (ws workers) ask(ctx context.Context, request string) error {
	for _, w := range ws {
		if err := w.process.Request(request); err != nil {
			return err
		}
	}
	for i, w := range ws {
		select {
		case ws[i].account = <-w.accounts:
		case <-w.process.Done():
			return errors.New("a worker process has ended")
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

func (ws workers) ran() (n int) {
	for _, w := range ws {
		n += w.Ran
	}
	return n
}

func (ws workers) cpu() (microseconds float64) {
	for _, w := range ws {
		microseconds += float64(w.CPU.Microseconds())
	}
	return microseconds
}

// pickups returns when each of n jobs has run.
func (ws workers) pickups(n int) ([]time.Time, error) {
	picked := make([]time.Time, n)
	for i := range picked {
		for _, w := range ws {
			if t, ok := w.Picked[i]; ok {
				picked[i] = t
			}
		}
		if picked[i].IsZero() {
			return nil, fmt.Errorf("verifying: job %d has not run", i)
		}
	}
	return picked, nil
}

func (ws workers) end() (err error) {
	for _, w := range ws {
		if !w.process.End() {
			err = errors.New("a worker process has failed")
		}
	}
	return err
}
