package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"time"

	"github.com/rqlite/gorqlite"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/delay"
)

// actual is a cluster of real nodes on this machine.
type actual struct {
	*rqlited.Cluster
	dir     string
	disk    *smallDisk // of the first node; nil if there may be none
	rebuilt int        // how often the first node was
	faults  int
}

func startActual(ctx context.Context, nodeRTT time.Duration) (*actual, error) {
	dir, err := os.MkdirTemp("", "chaos-")
	if err != nil {
		return nil, err
	}
	a := &actual{dir: dir}
	if a.disk, err = mountDisk(filepath.Join(dir, "n1")); err != nil {
		a.disk = nil
		fmt.Fprintln(os.Stderr, "chaos: no disk is filled, since that needs root on Linux:", err)
	}
	if a.Cluster, err = rqlited.Start(ctx, delay.BetweenNodes(nodeRTT, rqlited.Options{Dir: dir})); err != nil {
		return nil, errors.Join(err, a.removeDir())
	}
	return a, nil
}

func (a *actual) urls() []string { return a.URLs() }

func (a *actual) options() []client.Option { return nil }

func (a *actual) lanes() []lane { return []lane{a.fail} }

func (a *actual) close() error { return errors.Join(a.Close(), a.removeDir()) }

func (a *actual) removeDir() error {
	if a.disk != nil {
		if err := a.disk.unmount(); err != nil {
			return err
		}
	}
	return os.RemoveAll(a.dir)
}

func (a *actual) heal(ctx context.Context) error {
	_, err := a.Leader(ctx)
	return err
}

// query asks by another client than the one under test, through Raft.
func (a *actual) query(ctx context.Context, sql string, args ...any) ([][]any, error) {
	conn, err := gorqlite.Open(a.URLs()[0] + "/?level=strong")
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	q, err := conn.QueryOneParameterizedContext(ctx, gorqlite.ParameterizedStatement{Query: sql, Arguments: args})
	if err != nil {
		return nil, errors.Join(err, q.Err)
	}
	var rows [][]any
	for q.Next() {
		r, err := q.Slice()
		if err != nil {
			return nil, err
		}
		rows = append(rows, r)
	}
	return rows, nil
}

// fail makes the leader fail, or every fourth time fills a disk.
func (a *actual) fail(ctx context.Context, rng *rand.Rand) fault {
	if a.faults++; a.disk != nil && a.faults%4 == 0 {
		return a.fillDisk(ctx, trouble.Between(rng, time.Second, 3*time.Second))
	}
	what, err := trouble.FailLeader(ctx, a.Cluster, rng)
	return fault{what: what, err: err}
}

// fillDisk fills the disk of the first node for a moment, if possible while that node leads.
func (a *actual) fillDisk(ctx context.Context, hold time.Duration) fault {
	f := fault{what: "disk of a node full", doubtful: true}
	back, stop := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
	defer stop()
	if leader, err := a.Leader(back); err == nil && leader != 0 {
		// Half of the time this makes it the leader.
		_ = a.order(back, "POST", "/leader?wait")
	}
	if leader, err := a.Leader(back); err == nil && leader == 0 {
		f.what = "disk of the leader full"
	}
	if f.err = a.disk.fill(); f.err == nil {
		retry.Sleep(ctx, hold)
	}
	f.err = errors.Join(f.err, a.rebuild(back))
	return f
}
