package bubble

import (
	"context"
	"log/slog"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store/engine"
)

// Calm opens a double of rqlite within a bubble.
func Calm(ctx context.Context) (engine.Engine, error) { return CalmWith(ctx) }

// CalmWith is [Calm] with options for the client.
func CalmWith(ctx context.Context, opts ...client.Option) (engine.Engine, error) {
	c, err := newCluster()
	if err != nil {
		return nil, err
	}
	return connect(ctx, c, opts...)
}

func newCluster() (*rqlitetest.Cluster, error) {
	return rqlitetest.New(rqlitetest.InMemoryNetwork(), rqlitetest.LogLimit(0), rqlitetest.ForeignKeys(), rqlitetest.ElectionTimeout(200*time.Millisecond))
}

// connect returns a double whose elections have not begun.
func connect(ctx context.Context, c *rqlitetest.Cluster, opts ...client.Option) (*double, error) {
	opts = append(opts, client.WithDialContext(c.DialContext), client.WithLogger(slog.New(slog.DiscardHandler)))
	eng, err := client.Open(ctx, c.URLs(), opts...)
	d := &double{Engine: eng, cluster: c}
	d.elections = time.AfterFunc(time.Hour, d.elect)
	d.elections.Stop()
	return d, err
}

// Troubled opens a double of rqlite within a bubble. Now and then it loses the answer to a write, does
// not take one, or applies it twice, and every few seconds it loses its leader.
func Troubled(ctx context.Context) (engine.Engine, error) {
	c, err := newCluster()
	if err != nil {
		return nil, err
	}
	for _, a := range []rqlitetest.Action{
		rqlitetest.ResetApplied(), rqlitetest.CutAnswer(-1), rqlitetest.ErrorApplied(rqlitetest.TextLeadershipLost),
		rqlitetest.Reset(), rqlitetest.ErrorUnapplied(rqlitetest.TextNotLeader), rqlitetest.NoLeader(), rqlitetest.ApplyTwice(),
	} {
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute, Probability: 0.02}, a)
	}
	d, err := connect(ctx, c)
	d.elections.Reset(electionPause)
	return d, err
}

const electionPause = 7 * time.Second

// double is an engine with a cluster of its own.
type double struct {
	engine.Engine
	cluster   *rqlitetest.Cluster
	elections *time.Timer
}

func (d *double) elect() {
	d.cluster.LoseLeader(100 * time.Millisecond)
	d.elections.Reset(electionPause)
}

func (d *double) Close() error {
	d.elections.Stop()
	defer d.cluster.Close()
	return d.Engine.Close()
}
