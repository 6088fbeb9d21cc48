package database

import (
	"context"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/delay"
)

// createRqlite uses the cluster at the URL, or else starts one: of real nodes if there is an
// rqlited binary, otherwise in this process.
func createRqlite(ctx context.Context, o Options) (*Database, error) {
	if o.URL != "" {
		return &Database{Options: o, About: "rqlite at -url", Where: strings.Split(o.URL, ",")}, nil
	}
	if binary, found := rqlited.Find(); found {
		nodes, err := rqlited.Start(ctx, delay.BetweenNodes(o.NodeRTT, rqlited.Options{Binary: binary, Nodes: 3}))
		if err != nil {
			return nil, err
		}
		d := &Database{Options: o, About: "rqlite, 3 nodes started on this machine", Where: nodes.URLs(), remove: nodes.Close}
		if runtime.GOOS == "linux" {
			name := filepath.Base(binary)
			d.Server = meter.Server{Root: os.Getpid(), Name: name[:min(len(name), 15)]} // the kernel keeps no more
		}
		return d, nil
	}
	nodes, err := rqlitetest.New(rqlitetest.Nodes(3), rqlitetest.LogLimit(1), rqlitetest.Latency(o.NodeRTT, o.NodeRTT))
	if err != nil {
		return nil, err
	}
	return &Database{
		Options: o, Where: nodes.URLs(), remove: func() error { nodes.Close(); return nil },
		About: "3 simulated nodes of rqlite in this process (set " + rqlited.EnvBinary + " to the path of rqlited for real ones)",
	}, nil
}
