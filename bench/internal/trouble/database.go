package trouble

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/testing/delay"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

// Database is where the workers of a run meet. As JSON it can be part of their job.
type Database struct {
	Engine string   // "sqlite", "rqlite" or "postgres"
	Where  []string // a path, or URLs

	// Relayed tells that the links fail in a relay. A dialer would keep the engine from probing its connections.
	Relayed bool `json:",omitempty"`

	// Cluster is what Open has started for "rqlite", else nil.
	Cluster *rqlited.Cluster `json:"-"`

	dir     string
	unmount func() error // or nil
	servers *servers     // of a Deployment
}

// ErrNoNodes refuses a distance between nodes in a run that has none.
var ErrNoNodes = errors.New("-node-rtt needs a run on real rqlite nodes, from an rqlited on PATH or in " + rqlited.EnvBinary)

// Open returns a database for a run: a file in a folder of its own for "sqlite", three nodes that it
// starts nodeRTT apart for "rqlite", and the server with this URL for "postgres".
func Open(ctx context.Context, engine, url string, nodeRTT time.Duration) (*Database, error) {
	if nodeRTT > 0 && engine != "rqlite" {
		return nil, ErrNoNodes
	}
	switch engine {
	case "sqlite":
		dir, err := os.MkdirTemp("", "chaos-")
		return &Database{Engine: engine, Where: []string{filepath.Join(dir, "chaos.db")}, dir: dir}, err
	case "rqlite":
		c, err := rqlited.Start(ctx, delay.BetweenNodes(nodeRTT, rqlited.Options{}))
		if err != nil {
			return nil, err
		}
		return &Database{Engine: engine, Where: c.URLs(), Cluster: c}, nil
	case "postgres":
		return &Database{Engine: engine, Where: []string{url}}, nil
	}
	return nil, fmt.Errorf("unknown engine %q", engine)
}

// Source returns where to open an engine. Its connections pass through the link, if there are any.
func (d *Database) Source(l *Link) engine.Source {
	switch d.Engine {
	case "sqlite":
		return sqlite.File(d.Where[0], sqlite.WithDurability(sqlite.Normal))
	case "postgres":
		if d.Relayed {
			return postgres.Server(d.Where[0])
		}
		return postgres.Server(d.Where[0], postgres.WithDialContext(l.DialContext))
	}
	return client.Cluster(d.Where, client.WithDialContext(l.DialContext))
}

// Lease returns a lease that suits the database, unless there is a wish.
func (d *Database) Lease(wish time.Duration) time.Duration {
	if d.Engine == "sqlite" {
		return cmp.Or(wish, time.Second)
	}
	return cmp.Or(wish, 3*time.Second)
}

// Close ends the servers, or removes the file.
func (d *Database) Close() error {
	var err error
	if d.Cluster != nil {
		err = d.Cluster.Close()
	}
	if d.servers != nil {
		err = d.servers.close()
	}
	if d.unmount != nil {
		err = d.unmount()
	}
	if d.dir != "" {
		err = errors.Join(err, os.RemoveAll(d.dir))
	}
	return err
}
