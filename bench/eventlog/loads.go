package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store/workspace"
)

type bench struct {
	config
	out                io.Writer
	producer, consumer *workspace.Store
}

func (b *bench) report(what string, n int64, took time.Duration) {
	fmt.Fprintf(b.out, "%8.0f/s  %s\n", float64(n)/took.Seconds(), what)
}

// repeat calls op from all callers for as long as goesOn says, and returns the number of calls.
func (b *bench) repeat(goesOn func() bool, op func() error) (int64, error) {
	var calls atomic.Int64
	var wg sync.WaitGroup
	errs := make([]error, b.callers)
	for i := range errs {
		wg.Go(func() {
			for errs[i] == nil && goesOn() {
				errs[i] = op()
				calls.Add(1)
			}
		})
	}
	wg.Wait()
	return calls.Load(), errors.Join(errs...)
}

// measure reports the rate of op during the configured time.
func (b *bench) measure(what string, op func() error) error {
	began := time.Now()
	n, err := b.repeat(func() bool { return time.Since(began) < b.duration }, op)
	if err == nil {
		b.report(fmt.Sprintf("%s, %d callers", what, b.callers), n, time.Since(began))
	}
	return err
}

// withLog calls f with a function that appends one order through an [actor.Log], and waits for that.
func (b *bench) withLog(ctx context.Context, ref workspace.Ref, f func(appendOne func() error) error) error {
	l, err := actor.NewLog(b.producer)
	if err != nil {
		return err
	}
	err = f(func() error {
		_, err := l.Append(ctx, ref, newOrder()).Await(ctx)
		return err
	})
	return errors.Join(err, l.Close(ctx))
}

func (b *bench) appends(ctx context.Context, ref workspace.Ref) error {
	return b.withLog(ctx, ref, func(appendOne func() error) error { return b.measure("appends", appendOne) })
}

func (b *bench) appendsBesideConsumers(ctx context.Context, ref workspace.Ref) error {
	consumers := make([]*consumer, b.consumers)
	for i := range consumers {
		consumers[i] = startConsumer(ctx, b.consumer, ref, fmt.Sprint("c", i))
		defer consumers[i].stop()
	}
	err := b.withLog(ctx, ref, func(appendOne func() error) error {
		return b.measure(fmt.Sprintf("appends beside %d consumers", b.consumers), appendOne)
	})
	if err != nil {
		return err
	}
	return verify(ctx, b.producer, ref, consumers...)
}

func (b *bench) fill(ctx context.Context, ref workspace.Ref) error {
	for left := b.backlog; left > 0; left -= 1000 {
		entries := make([]workspace.Entry, min(left, 1000))
		for i := range entries {
			entries[i] = newOrder()
		}
		if _, err := b.producer.Append(ctx, ref, entries...); err != nil {
			return err
		}
	}
	return nil
}

func (b *bench) catchUp(ctx context.Context, ref workspace.Ref) error {
	if err := b.fill(ctx, ref); err != nil {
		return err
	}
	began := time.Now()
	c := startConsumer(ctx, b.consumer, ref, "billing")
	defer c.stop()
	if err := c.await(ctx, int64(b.backlog)); err != nil {
		return err
	}
	b.report(fmt.Sprintf("events consumed, of a backlog of %d", b.backlog), int64(b.backlog), time.Since(began))
	return verify(ctx, b.producer, ref, c)
}

// catchUpBesideProducer lasts until the consumer is less than a page behind a producer that does not pause.
func (b *bench) catchUpBesideProducer(ctx context.Context, ref workspace.Ref) error {
	if err := b.fill(ctx, ref); err != nil {
		return err
	}
	return b.withLog(ctx, ref, func(appendOne func() error) error {
		began := time.Now()
		c := startConsumer(ctx, b.consumer, ref, "billing")
		defer c.stop()
		var appended atomic.Int64
		isBehind := func() bool {
			seen := c.seen.Load()
			return seen < int64(b.backlog) || int64(b.backlog)+appended.Load()-seen > 1000
		}
		const patience = 2 * time.Minute
		_, err := b.repeat(func() bool { return isBehind() && c.ended.Err() == nil && time.Since(began) < patience }, func() error {
			appended.Add(1)
			return appendOne()
		})
		took, seen := time.Since(began), c.seen.Load()
		if err != nil {
			return err
		}
		if took >= patience {
			return fmt.Errorf("the consumer has not caught up in %v", patience)
		}
		b.report(fmt.Sprintf("events consumed beside a producer; caught up in %.1f s", took.Seconds()), seen, took)
		b.report(fmt.Sprintf("appends of that producer, %d callers", b.callers), appended.Load(), took)
		return verify(ctx, b.producer, ref, c)
	})
}

func (b *bench) reads(ctx context.Context, ref workspace.Ref) error {
	err := b.producer.Transact(ctx, ref, func(_ context.Context, tx *workspace.Tx) error { return workspace.Save(tx, "total", "ada", 7) })
	if err != nil {
		return err
	}
	return b.measure("document reads", func() error {
		docs, err := b.consumer.Get(ctx, ref, "total", "ada")
		if err == nil && (len(docs) != 1 || string(docs[0].Value) != "7") {
			return fmt.Errorf("read %s, want 7", docs)
		}
		return err
	})
}
