package actor

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/polling"
	"github.com/quorate/quorate/store"
)

const (
	// reportTick is how often a reporter looks at its loop.
	reportTick = 5 * time.Second
	// busyTicks is how many ticks in a row a loop must have had work to be reported as busy.
	busyTicks = 3
	// hungAfter is how long a call of a relay's function may take before it is reported.
	hungAfter = 30 * time.Second
	// failureLifetime outlasts the pause before a retry. A failure that is not repeated by then is left to another process.
	failureLifetime = 2 * maxRetryPause
	// tidyInterval is how often a reporter looks for the reports of processes that have crashed.
	tidyInterval = 5 * time.Minute
	// maxReportedError bounds the text of an error in a report.
	maxReportedError = 1 << 10
)

// reporter tells operators how a loop is doing, so that they can tell work that fails from work that no process runs.
//
// A loop has a report while it fails, hangs or stays busy. The report is written about once a minute, and an idle loop
// writes nothing. The reporter has its own goroutine, because the loop's may hang.
type reporter struct {
	row   polling.Reporter
	queue polling.Queue
	log   *slog.Logger

	mu        sync.Mutex
	hasWorked bool // since the latest tick
	failure   polling.Failure
	callBegan time.Time       // zero between calls
	callFirst polling.Message // the first message of that call

	// Only the goroutine uses these.
	busyFor         int // ticks
	written         *polling.Report
	writtenAt       time.Time
	tidiedAt        time.Time
	nextHangWarning time.Time
}

func newReporter(st *store.Store, log *slog.Logger) *reporter {
	return &reporter{row: polling.Reporter{Store: st, ID: store.NewID()}, log: log, tidiedAt: time.Now()}
}

func (r *reporter) noteWork() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.hasWorked = true
}

// noteFailure completes f with the error and the time.
func (r *reporter) noteFailure(err error, f polling.Failure) {
	f.Error, f.At = errortext.Storable(err.Error(), maxReportedError), time.Now()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failure = f
}

func (r *reporter) clearFailure() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failure = polling.Failure{}
}

func (r *reporter) beginCall(first polling.Message) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.hasWorked, r.callBegan, r.callFirst = true, time.Now(), first
}

func (r *reporter) endCall() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.callBegan, r.callFirst = time.Time{}, polling.Message{}
}

// start reports on a queue in the background until ctx ends or stop is called, and then deletes the report. stop waits for the deletion.
func (r *reporter) start(ctx context.Context, queue polling.Queue) (stop func()) {
	r.queue = queue
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() {
		for retry.Sleep(ctx, reportTick) {
			if err := r.tick(ctx); err != nil && ctx.Err() == nil {
				r.log.Debug("the report for operators was not updated", "error", err)
			}
		}
		if r.written != nil {
			ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), relayGrace)
			defer cancel()
			_ = r.row.Delete(ctx) // A report that is left expires.
		}
	})
	return func() {
		cancel()
		running.Wait()
	}
}

// tick updates the stored report. It renews or deletes the report once per ReportInterval, but writes a more severe one
// immediately. While the loop has no report, tick looks for the reports that crashed processes have left behind.
func (r *reporter) tick(ctx context.Context) error {
	report := r.observe()
	isRenewalDue := time.Since(r.writtenAt) >= polling.ReportInterval
	switch {
	case report != nil && (isRenewalDue || severity(report) > severity(r.written)):
		r.written, r.writtenAt = report, time.Now()
		return r.row.Write(ctx, *report)
	case r.written != nil && isRenewalDue:
		r.written = nil
		return r.row.Delete(ctx)
	case r.written == nil && time.Since(r.tidiedAt) >= tidyInterval:
		return r.tidy(ctx)
	}
	return nil
}

// severity orders reports. A more severe one does not wait for the next renewal.
func severity(report *polling.Report) int {
	switch {
	case report == nil:
		return 0
	case report.Failure.At.IsZero():
		return 1
	case !report.Failure.IsHung:
		return 2
	}
	return 3
}

// observe returns what there is to report after a tick, or nil. It logs a call that hangs.
func (r *reporter) observe() *polling.Report {
	r.mu.Lock()
	defer r.mu.Unlock()
	isInCall := !r.callBegan.IsZero()
	if r.hasWorked || isInCall {
		r.busyFor++
	} else {
		r.busyFor = 0
	}
	r.hasWorked = false
	switch {
	case isInCall && time.Since(r.callBegan) >= hungAfter:
		r.warnOfHang()
		hang := polling.Failure{At: time.Now(), Since: r.callBegan, Seq: r.callFirst.Seq, IsHung: true}
		return &polling.Report{Queue: r.queue, Failure: hang}
	case time.Since(r.failure.At) < failureLifetime:
		return &polling.Report{Queue: r.queue, Failure: r.failure}
	case r.busyFor >= busyTicks:
		return &polling.Report{Queue: r.queue}
	}
	return nil
}

func (r *reporter) warnOfHang() {
	if time.Now().Before(r.nextHangWarning) {
		return
	}
	r.nextHangWarning = time.Now().Add(time.Minute)
	r.log.Warn("the function of Relay has not returned, and all messages of its target wait",
		"for", time.Since(r.callBegan).Round(time.Second), "id", r.callFirst.Record.ID(), "seq", r.callFirst.Seq)
}

// tidy deletes the reports of processes that have crashed. It writes only if there are some.
func (r *reporter) tidy(ctx context.Context) error {
	r.tidiedAt = time.Now()
	hasExpired, err := r.row.HasExpired(ctx)
	if !hasExpired {
		return err
	}
	return r.row.Delete(ctx)
}
