package actor

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Store is the asynchronous store: it batches reads and writes, and returns a future for each. Create one
// with [Open] or [New]. Its methods are safe for concurrent use.
type Store struct {
	*core
	try bool
}

// core is what a Store and its Try view share.
type core struct {
	inside
	st        *store.Store
	ownsStore bool // Open opened st
	commits   *writeQueue[*store.Write]
	deletes   *writeQueue[*store.Write]
	loads     readQueueAPI[*store.Read]
	sets      readQueueAPI[*readSet]
	tentative readQueueAPI[*readSet] // nil unless the database is replicated: see transact_tentative.go
	scans     readQueueAPI[*scan]
	updates   *updater
	watchers  watchers
	loops     runningLoops

	batchesLists   bool // see database
	batchesLookups bool // see scan_lookups.go

	mailbox          chan *Request
	mailboxDone      chan struct{}
	hasMailedCommits atomic.Bool // a commit has been prepared for the mailbox
	closing          chan struct{}
	closeOnce        sync.Once
	isClosed         atomic.Bool
}

// Open connects to a database, creates any missing parts of the schema, and returns an asynchronous store.
// Closing the store also closes the database.
//
//	s, err := actor.Open(ctx, sqlite.File("fleet.db"))
//	if err != nil {
//		return err
//	}
//	defer s.Close(ctx)
//
// Open blocks until the schema is ready or ctx ends. It returns the same errors as [store.Open]. Use
// [WithStore] to configure the underlying synchronous store.
func Open(ctx context.Context, source engine.Source, opts ...Option) (*Store, error) {
	o, err := newOptions(opts)
	if err != nil {
		return nil, err
	}
	o.store = append([]store.Option{store.WithLogger(o.log)}, o.store...)
	st, err := store.Open(ctx, source, o.store...)
	if err != nil {
		return nil, err
	}
	s, err := start(st, o)
	if err != nil {
		return nil, errors.Join(err, st.Close())
	}
	s.ownsStore = true
	return s, nil
}

// New returns an asynchronous store that wraps st. You may keep using st directly. Close the asynchronous
// store before you close st. Any error matches [store.ErrInvalid].
func New(st *store.Store, opts ...Option) (*Store, error) {
	if st == nil {
		return nil, &store.InvalidError{Field: "store", Reason: "is nil"}
	}
	o, err := newOptions(opts)
	if err != nil {
		return nil, err
	}
	if len(o.store) > 0 {
		return nil, &store.InvalidError{Field: "WithStore", Reason: "goes with Open"}
	}
	return start(st, o)
}

func start(st *store.Store, o *options) (*Store, error) {
	c := &core{st: st, mailbox: make(chan *Request), mailboxDone: make(chan struct{}), closing: make(chan struct{})}
	c.batchesLists = databaseOf(st).batchesLists
	// A batch of lookups may take several requests at once, which would exceed a limit that the user has set.
	c.batchesLookups = c.batchesLists && o.readInFlight == 0
	var err error
	if c.commits, err = newCommits(st, o, &c.watchers); err != nil {
		return nil, err
	}
	if c.deletes, err = newDeletes(st, o, c.commits.failures, &c.watchers); err != nil {
		return nil, err
	}
	if c.loads, err = newLoads(st, o); err != nil {
		return nil, err
	}
	if c.sets, err = newReadSets(st, o, false /* isTentative */); err != nil {
		return nil, err
	}
	if nature.IsReplicated(st.Traits()) {
		if c.tentative, err = newReadSets(st, o, true /* isTentative */); err != nil {
			return nil, err
		}
	}
	if c.scans, err = newScans(st, o); err != nil {
		return nil, err
	}
	c.updates = newUpdater(c, o)
	s := &Store{core: c}
	*hidden.Of(&c.inside) = bridge{s: s, Receivers: &c.watchers.receivers}
	go s.serveMailbox()
	return s, nil
}

func (c *core) readQueues() []anyReadQueue {
	queues := []anyReadQueue{c.loads, c.sets, c.scans}
	if c.tentative != nil {
		queues = append(queues, c.tentative)
	}
	return queues
}

// Try returns a view of the store whose methods never wait for room. If the queue is full, their futures fail
// immediately with [store.ErrOverloaded].
func (s *Store) Try() *Store { return &Store{core: s.core, try: true} }

// Sync returns the underlying synchronous store.
func (s *Store) Sync() *store.Store { return s.st }
