package actor

import (
	"cmp"
	"context"
	"log/slog"

	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/store"
)

// Option sets up a [Store] or a [Log]: see [Open], [New] and [NewLog]. A nil Option
// is skipped.
type Option func(*options)

type options struct {
	maxBatch                    int
	maxPending, maxPendingBytes int
	writeInFlight, readInFlight int
	onFailure                   func(context.Context, Failure)
	log                         *slog.Logger
	store                       []store.Option

	warning backlogWarning // shared by the queues
}

// WithMaxBatch sets the maximum number of operations in one database request. Zero means the default of
// 1,024. A batch of writes also has a maximum size in bytes, which depends on the engine. The store sends
// smaller batches while the database needs seconds for full ones.
func WithMaxBatch(operations int) Option {
	return func(o *options) { o.maxBatch = operations }
}

// WithMaxPending limits the number and the total size of the operations that are queued or in flight. Writes,
// loads, scans and updates each have their own queue. Zero means the default, which is 65,536 operations and
// 256 MiB.
//
// When a queue reaches either limit, calls block. On a store returned by [Store.Try], they fail with
// [store.ErrOverloaded] instead. To shed load in a service, use Try, and allow about as many operations as
// the database completes in half of a request's deadline.
func WithMaxPending(operations, bytes int) Option {
	return func(o *options) { o.maxPending, o.maxPendingBytes = operations, bytes }
}

// WithInFlight limits the number of concurrent database requests for writes and for reads. A lower limit
// leads to larger batches. Zero selects a default that suits the engine. With that default, small batches of
// writes to a low-latency rqlite cluster are sent one at a time. With a limit for reads, only loads and small
// lists are batched.
//
// If rqlite or PostgreSQL refuses a batch, its parts are resent concurrently, outside this limit, so commits
// of different executions may be reordered. With a limit of 1 for writes, they are resent one at a time. On
// PostgreSQL, writes that wait for a lock, are slow or have their own transaction never count against the limit.
func WithInFlight(writes, reads int) Option {
	return func(o *options) { o.writeInFlight, o.readInFlight = writes, reads }
}

// WithOnFailure sets a function to be called for each failed write, whether or not anyone awaits its future.
// It is not called for writes that [Future.Cancel] withdrew. By default there is no such function.
//
// The failure callback's context has the values of the write's context, and is never cancelled. The callback may be
// called concurrently. It must return quickly, because it delays other writes, and it must not close the store.
//
// With or without WithOnFailure, a failed write is logged if no caller has read the error from its future after 10
// to 20 seconds. The store logs one summary line per 10 seconds, and one when it closes.
func WithOnFailure(f func(ctx context.Context, failure Failure)) Option {
	return func(o *options) { o.onFailure = f }
}

// WithLogger sets the logger for problems that operators need to know about. With [Open], it also applies to
// the underlying synchronous store. Nil means [slog.Default].
func WithLogger(l *slog.Logger) Option {
	return func(o *options) { o.log = l }
}

// WithStore passes options to the underlying synchronous store that [Open] creates.
func WithStore(opts ...store.Option) Option {
	return func(o *options) { o.store = append(o.store, opts...) }
}

// newOptions checks options and fills in the defaults.
func newOptions(opts []Option) (*options, error) {
	o := &options{}
	option.Apply(o, opts)
	o.log = cmp.Or(o.log, slog.Default())
	o.warning.log = o.log
	return o, cmp.Or(
		option.Default("WithMaxBatch", &o.maxBatch, 1024),
		option.Default("WithMaxPending", &o.maxPending, 65536),
		option.Default("WithMaxPending", &o.maxPendingBytes, 256<<20),
		option.Default("WithInFlight", &o.writeInFlight, 0),
		option.Default("WithInFlight", &o.readInFlight, 0),
	)
}

func (o *options) newFailureReporter() *failureReporter {
	return &failureReporter{hook: o.onFailure, log: o.log}
}
