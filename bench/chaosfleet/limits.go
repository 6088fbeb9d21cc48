package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
)

// limited is the definition whose handlers have limits over all processes.
const (
	limited = "limited"

	narrow, mostRunning = "narrow", 3
	paced, mostASecond  = "paced", 10

	limitedCalls = "calls of limited handlers"
)

// defineLimited leaves out processes whose clocks jump, for which others' leases do not hold.
func (w *worker) defineLimited() {
	if w.Jumps {
		return
	}
	handle := func(ctx context.Context, s *fleet.Step[state], _ struct{}) error {
		ran := span{Process: w.Name, From: time.Now()}
		whole := retry.Sleep(ctx, w.Lease/20)
		if ran.To = time.Now(); whole && ran.To.Sub(ran.From) < w.Lease/4 { // otherwise its lease may have ended
			w.tell(line{Kind: s.Kind, Span: ran})
		}
		s.Finish("done")
		return ctx.Err()
	}
	d := fleet.Define[state](w.f, limited)
	fleet.On(d, narrow, handle, fleet.WithLimit(fleet.Limit{Running: mostRunning}))
	fleet.On(d, paced, handle, fleet.WithLimit(fleet.Limit{Rate: mostASecond}))
}

// sendLimited sends bursts that exceed the limits.
func (w *worker) sendLimited(ctx context.Context) {
	for ctx.Err() == nil {
		for range 3 * mostASecond {
			w.f.Send(ctx, limited, fleet.NewID(), narrow, nil)
			w.f.Send(ctx, limited, fleet.NewID(), paced, nil)
		}
		retry.Sleep(ctx, 10*time.Second)
	}
}

// awaitPermits reports permits that a live process keeps although nothing runs.
func (r *run) awaitPermits(ctx context.Context) error {
	const held = `SELECT p.ledger AS ledger FROM quorate_permits p JOIN quorate_locks l ON l.name LIKE 'fleet/permits/%'` +
		` AND p.ledger LIKE '%"lock":'||substr(l.name,15)||',"fence":'||l.fence||',"held":%' WHERE l.deadline_us>`
	for began := time.Now(); len(r.report.Violations()) == 0; retry.Sleep(ctx, 200*time.Millisecond) {
		left, err := r.ask(ctx, held+fmt.Sprint(time.Now().UnixMicro()))
		if err != nil || left.Len() == 0 {
			return err
		}
		if ledger, _ := left.Row(0)[0].Bytes(); time.Since(began) > r.cfg.patience {
			r.report.Violated("permits have leaked: %s", ledger)
		}
	}
	return nil
}

func judgeLimits(calls map[string][]span, report *trouble.Report) {
	report.Count(limitedCalls, len(calls[narrow])+len(calls[paced]))
	for _, c := range calls[narrow] {
		running := 0
		for _, other := range calls[narrow] {
			if !other.From.After(c.From) && other.To.After(c.From) {
				running++
			}
		}
		if running > mostRunning {
			report.Violated("%d handlers ran at %v under a limit of %d", running, c.From, mostRunning)
		}
	}
	starts := calls[paced]
	slices.SortFunc(starts, func(a, b span) int { return a.From.Compare(b.From) })
	const most = 2 * mostASecond // starts may be late
	for i := most; i < len(starts); i++ {
		if starts[i].From.Sub(starts[i-most].From) < time.Second {
			report.Violated("more than %d handlers started in the second before %v", most, starts[i].From)
		}
	}
}
