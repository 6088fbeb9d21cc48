package shape

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// setup describes a worker process.
type setup struct {
	DB          *database.Database
	Definitions int    // that handle jobs
	Sleepers    bool   // it runs the workflow of flow-memory
	Jobs        string // "recorded" or "unrecorded", if it runs those jobs
	Conns       int    // 0 for the default
	Concurrency int    // 0 for the default
}

// What a worker can be asked. It answers each request with a report.
const (
	askUsage   = "usage"
	askPickups = "pickups" // hand over those since the last such request
	askToLeave = "leave"   // close the fleet, but go on answering
)

type report struct {
	Cost       cost
	Handled    int64
	PeakMemory uint64
	Pickups    []float64 // ms
}

// Serve does nothing, unless a shape has started this process: then it is a worker, and exits.
func Serve() { trouble.ServeRequests(serve) }

func serve(ctx context.Context, s setup, asked <-chan string) error {
	var counts meter.Counts
	f, err := fleet.Open(ctx, countedSource(s.DB, s.Conns, &counts), fleet.WithConcurrency(s.Concurrency))
	if err != nil {
		return err
	}
	var h handler
	for i := range s.Definitions {
		fleet.On(fleet.Define[counter](f, fmt.Sprint("d", i)), jobKind, h.handle)
	}
	if s.Jobs != "" {
		h.defineEmptyJob(f, s.Jobs)
	}
	if s.Sleepers {
		defineSleeper(f)
	}
	ended := make(chan error, 2)
	go func() { ended <- f.Run(ctx) }()
	for out := json.NewEncoder(os.Stdout); ; {
		select {
		case <-ctx.Done():
			return nil
		case err := <-ended:
			if err != nil && !errors.Is(err, store.ErrClosed) {
				return err
			}
		case request := <-asked:
			r := report{Cost: ownCost(&counts), Handled: h.handled.Load(), PeakMemory: meter.PeakMemory()}
			switch request {
			case askPickups:
				r.Pickups = h.takePickups()
			case askToLeave:
				go func() { ended <- f.Close(ctx) }()
			}
			if err := out.Encode(r); err != nil {
				return err
			}
		}
	}
}

// handler handles the jobs of a worker.
type handler struct {
	handled atomic.Int64
	mu      sync.Mutex
	pickups []float64
}

func (h *handler) handle(ctx context.Context, s *fleet.Step[counter], j job) error {
	if j.Sent > 0 {
		h.mu.Lock()
		h.pickups = append(h.pickups, millis(time.Since(time.Unix(0, j.Sent))))
		h.mu.Unlock()
	}
	if j.Takes > 0 && !retry.Sleep(ctx, j.Takes) {
		return ctx.Err()
	}
	s.State.count()
	h.handled.Add(1)
	return nil
}

func (h *handler) takePickups() (ms []float64) {
	h.mu.Lock()
	defer h.mu.Unlock()
	ms, h.pickups = h.pickups, nil
	return ms
}
