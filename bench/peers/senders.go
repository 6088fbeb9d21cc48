package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/bench/internal/database"
)

const (
	sendersRate  = "enqueues/s"
	sendersDelay = "commit_delay µs"

	senderProcesses = 10
	senderCallers   = 3
	senderMillis    = 2000 // of each phase
)

var sendersLoad = &load{
	name: "senders",
	about: "Ten processes with three callers each enqueue empty jobs, one at a time. No worker runs. To add 2 ms to each flush,\n" +
		"connect as a superuser and set PGOPTIONS='-c commit_delay=2000 -c commit_siblings=0'.",
	columns: []string{sendersRate, sendersDelay}, rate: sendersRate,
}

// senders is the contest for [sendersLoad].
type senders struct {
	system jobSystem
	table  string // has a row for each waiting job
}

func (senders) load() *load { return sendersLoad }

func (c senders) String() string { return c.system.jobSettings() }

func (c senders) measure(ctx context.Context, j job) (_ figures, err error) {
	var processes workers
	defer func() { err = errors.Join(err, processes.end()) }()
	for range senderProcesses {
		if err := processes.add(ctx, j); err != nil {
			return nil, err
		}
	}
	if err := processes.ask(ctx, askSend); err != nil {
		return nil, fmt.Errorf("warming up: %w", err)
	}
	before, began := processes.ran(), time.Now()
	if err := processes.ask(ctx, askSend); err != nil {
		return nil, err
	}
	rate := float64(processes.ran()-before) / time.Since(began).Seconds()

	eng, err := j.DB.Open(ctx, 1)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, eng.Close()) }()
	stored, err := database.Number(ctx, eng, "SELECT count(*) FROM "+c.table)
	if err != nil {
		return nil, err
	}
	if stored != processes.ran() {
		return nil, fmt.Errorf("verifying: %d jobs are stored, not %d", stored, processes.ran())
	}
	delay, err := database.Number(ctx, eng, "SELECT current_setting('commit_delay')::int")
	return figures{sendersRate: rate, sendersDelay: float64(delay)}, err
}

// work is a process that enqueues jobs on request. Its account counts those jobs.
func (c senders) work(ctx context.Context, j job, asked <-chan string) (err error) {
	lasting := context.WithoutCancel(ctx)
	q, err := c.system.openJobs(lasting, j.DB, nil)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, q.close(lasting)) }()
	var sent atomic.Int64
	for {
		select {
		case <-ctx.Done():
			return nil
		case request := <-asked:
			if request == askSend {
				if err := enqueueFor(ctx, q, time.Duration(j.scaled(senderMillis))*time.Millisecond, &sent); err != nil {
					return err
				}
			}
			if err := json.NewEncoder(os.Stdout).Encode(account{Ran: int(sent.Load())}); err != nil {
				return err
			}
		}
	}
}

// enqueueFor has each caller enqueue single jobs for the time d, and counts them in sent.
func enqueueFor(ctx context.Context, q queue, d time.Duration, sent *atomic.Int64) error {
	callers, ctx := errgroup.WithContext(ctx)
	for range senderCallers {
		callers.Go(func() error {
			for began := time.Now(); time.Since(began) < d; {
				if err := q.enqueue(ctx, []event{{N: int(sent.Add(1))}}); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return callers.Wait()
}
