package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// job is what a worker has to do.
type job struct {
	Database trouble.Database
	Name     string
	Handles  bool
	Newer    bool // its program knows all kinds of events
	Calls    bool // it makes calls
	Ticks    bool // it starts schedules
	Senders  int
	Until    time.Time // events are sent, and the link is cut
	Lease    time.Duration
	Limit    time.Duration // of the store; 0 for its default
	Jumps    bool          // its clock does
	Seed     uint64
	Verbose  bool
	Sagas    bool `json:",omitempty"` // it sends some
	Posts    bool `json:",omitempty"` // the run has postings
}

// line is a line of JSON that a worker reports.
type line struct {
	Kind string // "opened", "sent", "answered", "cut", "ran", "dying", "idle" or "wrong"

	// Sent were events to this execution. Those of these numbers were acknowledged, those
	// were surely not accepted, and of those nobody can tell.
	Execution            string `json:",omitempty"`
	OK, Refused, Unknown []int  `json:",omitempty"`

	Answer answer `json:",omitzero"` // to a call

	Span span   `json:",omitzero"`  // in which a long handler of the execution ran
	Text string `json:",omitempty"` // what is wrong

	Memo memoCall `json:",omitzero"`
	Step stepCall `json:",omitzero"`

	Whisper whispered   `json:",omitzero"`
	Missed  missedReply `json:",omitzero"`
}

func work(ctx context.Context, j job) error { return (&worker{job: j}).run(ctx) }

type worker struct {
	job
	link trouble.Link
	f    *fleet.Fleet

	tellers sync.Map   // the ids of those that it has handled
	mu      sync.Mutex // for telling
}

func (w *worker) tell(l line) {
	w.mu.Lock()
	defer w.mu.Unlock()
	_ = json.NewEncoder(os.Stdout).Encode(l) // the listener is gone, and soon this process
}

// run sends events, and handles them, until ctx ends.
func (w *worker) run(ctx context.Context) (err error) {
	if !w.Verbose {
		slog.SetDefault(slog.New(slog.DiscardHandler))
	}
	source := func(ctx context.Context) (engine.Engine, error) {
		eng, err := w.Database.Source(&w.link)(ctx)
		if err != nil || !w.Jumps {
			return eng, err
		}
		return jumping{clock.Engine{Engine: eng, Own: trouble.Clock{Every: w.Lease, Seed: w.Seed, Until: w.Until}}, w}, nil
	}
	for {
		w.f, err = fleet.Open(ctx, source, fleet.WithLease(w.Lease), fleet.WithStore(actor.WithStore(store.WithTimeLimit(w.Limit))))
		if err == nil {
			break
		}
		mayPass := errors.Is(err, store.ErrUnavailable) || errors.Is(err, engine.ErrFull)
		if !mayPass || !retry.Sleep(ctx, w.Lease/10) {
			return err
		}
	}
	defer func() {
		closing, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		err = errors.Join(err, w.f.Close(closing))
	}()
	w.tell(line{Kind: "opened"})
	var wg sync.WaitGroup
	defer wg.Wait()
	if w.Handles {
		define(w.f, w.Name, w.Newer)
		w.defineTicking()
		w.defineUnruly()
		defineCallee(w.f)
		w.defineTeller()
		w.defineLimited()
		w.defineErrands()
		w.defineSprints()
		w.defineWhispers()
		w.defineSaga()
		w.defineWorkflows()
		w.defineCrowded()
		if w.Posts {
			w.definePostings()
			w.defineSpeech()
		}
		wg.Go(func() {
			if err := w.f.Run(ctx); ctx.Err() == nil {
				w.tell(line{Kind: "wrong", Text: fmt.Sprintf("Run of process %s ended by itself: %v", w.Name, err)})
			}
		})
	}
	busy, cancel := context.WithDeadline(ctx, w.Until)
	defer cancel()
	if w.Database.Engine != "sqlite" && !w.Database.Relayed {
		wg.Go(func() { w.cut(busy) })
	}
	var senders sync.WaitGroup
	for i := range w.Senders {
		rng := rand.New(rand.NewPCG(w.Seed, uint64(i)))
		senders.Go(func() { w.send(busy, i, rng) })
	}
	if !w.Handles {
		senders.Go(func() { w.sendLimited(busy) })
	}
	senders.Go(func() { w.call(busy, ctx) })
	if w.Calls && w.Handles {
		senders.Go(func() { w.tendTellers(busy, ctx) })
	}
	if w.Ticks {
		senders.Go(func() { w.tendTicks(busy) })
	}
	if w.Sagas {
		senders.Go(func() { w.sendErrands(busy) })
		senders.Go(func() { w.sendSprints(busy) })
		senders.Go(func() { w.sendWhispers(busy) })
		senders.Go(func() { w.sendSagas(busy) })
	}
	if w.Posts && !w.Handles {
		senders.Go(func() { w.sendPostings(busy) })
		for i := range listeners {
			senders.Go(func() { w.listen(busy, ctx, i) })
		}
	}
	senders.Wait()
	w.tell(line{Kind: "idle"})
	<-ctx.Done()
	return nil
}

// cut cuts the worker off from the database, again and again.
func (w *worker) cut(ctx context.Context) {
	for {
		retry.Sleep(ctx, 2*w.Lease+rand.N(6*w.Lease))
		if ctx.Err() != nil {
			return
		}
		w.tell(line{Kind: "cut"})
		w.link.Cut(ctx, w.Lease/4+rand.N(2*w.Lease))
	}
}

// send sends events to one execution after the other.
func (w *worker) send(ctx context.Context, i int, rng *rand.Rand) {
	for k := 0; ctx.Err() == nil; k++ {
		id := fmt.Sprintf("%s.%d.%d", w.Name, i, k)
		for n, last := 0, 20+rng.IntN(100); n < last && ctx.Err() == nil; {
			first := n
			var sent [][]*actor.DoneFuture // by event
			for range 1 + rng.IntN(8) {
				times, options := 1, []fleet.SendOption(nil)
				if n%10 == 0 { // it is sent twice, and accepted once
					times, options = 2, []fleet.SendOption{fleet.Once(fmt.Sprint(n))}
				}
				var futures []*actor.DoneFuture
				for range times {
					futures = append(futures, w.f.Send(context.Background(), chain, id, kindOf(n), item{n}, options...))
				}
				sent = append(sent, futures)
				n++
			}
			l := line{Kind: "sent", Execution: id}
			for k, futures := range sent {
				ok, unknown := false, false
				for _, f := range futures {
					_, err := f.Await(context.Background())
					ok, unknown = ok || err == nil, unknown || errors.Is(err, store.ErrOutcomeUnknown)
				}
				switch {
				case ok:
					l.OK = append(l.OK, first+k)
				case unknown:
					l.Unknown = append(l.Unknown, first+k)
				default:
					l.Refused = append(l.Refused, first+k)
				}
			}
			w.tell(l)
			retry.Sleep(ctx, time.Duration(rng.Int64N(int64(20*time.Millisecond))))
		}
	}
}
