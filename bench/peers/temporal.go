//go:build temporal

package main

import (
	"context"
	"errors"
	"path/filepath"
	"time"

	"github.com/cenkalti/backoff/v4"
	"go.temporal.io/sdk/activity"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/log"
	temporalworker "go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"github.com/quorate/quorate/bench/internal/database"
)

func init() {
	entries = append(entries,
		&entry{"temporal", "activities", peer, steps{32, temporalSettings{}}},
		&entry{"temporal", "local", peer, steps{32, temporalSettings{local: true}}},
	)
	servers["temporal"] = server{
		variable: "TEMPORAL",
		about:    "development server on a SQLite file with synchronous=FULL, one task queue partition, no rate limits, GOGC=400",
		unfair: "Temporal runs as its development server, with one history shard on SQLite. That is no production setup, and says little " +
			"about a cluster. Its callers are always remote: set it beside quorate-remote. The row local promises less than the others.",
		prepare: prepareTemporal,
	}
}

func prepareTemporal(dir string, ports []string) (args, env []string, err error) {
	args = []string{
		"server", "start-dev", "--headless", "--log-level", "error", "--db-filename", filepath.Join(dir, "temporal.db"),
		"--ip", "127.0.0.1", "--port", ports[0], "--http-port", ports[1], "--metrics-port", ports[2],
		"--sqlite-pragma", "journal_mode=WAL", "--sqlite-pragma", "synchronous=FULL", "--sqlite-pragma", "cache_size=-65536",
	}
	for _, setting := range []string{
		"frontend.enableServerVersionCheck=false", // it would call its makers
		"system.enableEagerWorkflowStart=true", "system.enableActivityEagerExecution=true",
		"matching.numTaskqueueReadPartitions=1", "matching.numTaskqueueWritePartitions=1",
		"frontend.rps=100000", "frontend.namespaceRPS=100000", "history.rps=100000", "matching.rps=100000",
		"history.transferProcessorMaxPollRPS=10000", // by default 20, which makes each step of a lone run take 50 ms
	} {
		args = append(args, "--dynamic-config-value", setting)
	}
	return args, []string{"TEMPORAL_VERSION_CHECK_DISABLED=1", "GOGC=400"}, nil
}

type temporalSettings struct{ local bool }

func (s temporalSettings) runnerSettings() string {
	if s.local {
		return "eager start, 8 pollers; local activities, whose results are stored together, so a crash repeats all five"
	}
	return "eager start, 8 pollers; eager activities"
}

type temporalRunner struct {
	temporalSettings
	step   stepFunc
	client client.Client
	worker temporalworker.Worker
}

const temporalQueue = "bench"

func (s temporalSettings) openRunner(ctx context.Context, db *database.Database, step stepFunc) (runner, error) {
	r := &temporalRunner{temporalSettings: s, step: step}
	err := backoff.Retry(func() (err error) {
		r.client, err = client.DialContext(ctx, client.Options{HostPort: "127.0.0.1:" + db.Where[0], Logger: log.NewStructuredLogger(peerLog)})
		if err != nil {
			return err
		}
		r.worker = temporalworker.New(r.client, temporalQueue, temporalworker.Options{MaxConcurrentWorkflowTaskPollers: 8, MaxConcurrentActivityTaskPollers: 8})
		r.worker.RegisterWorkflowWithOptions(r.workflow, workflow.RegisterOptions{Name: "order"})
		r.worker.RegisterActivityWithOptions(r.activity, activity.RegisterOptions{Name: "step"})
		if err := r.worker.Start(); err != nil { // its namespace comes later than its port
			return errors.Join(err, r.close(ctx))
		}
		return nil
	}, backoff.WithMaxRetries(backoff.NewConstantBackOff(100*time.Millisecond), 600))
	return r, err
}

func (r *temporalRunner) activity(_ context.Context, n int) (output, error) { return r.step(n), nil }

func (r *temporalRunner) workflow(ctx workflow.Context, n int) (int, error) {
	execute := workflow.ExecuteActivity
	if r.local {
		execute = workflow.ExecuteLocalActivity
	}
	ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{StartToCloseTimeout: time.Minute})
	ctx = workflow.WithLocalActivityOptions(ctx, workflow.LocalActivityOptions{StartToCloseTimeout: time.Minute})
	for range stepNames {
		var out output
		if err := execute(ctx, "step", n).Get(ctx, &out); err != nil {
			return 0, err
		}
		n = out.N
	}
	return n, nil
}

func (r *temporalRunner) run(ctx context.Context, id string, input int) (n int, err error) {
	run, err := r.client.ExecuteWorkflow(ctx, client.StartWorkflowOptions{ID: id, TaskQueue: temporalQueue, EnableEagerStart: true}, "order", input)
	if err == nil {
		err = run.Get(ctx, &n)
	}
	return n, err
}

func (r *temporalRunner) close(context.Context) error {
	r.worker.Stop()
	r.client.Close()
	return nil
}
