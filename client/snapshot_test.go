package client_test

import (
	"testing"
	"testing/synctest"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// By default, rqlite tries to take a snapshot after 8,192 entries. Version 10 takes none unless a row has changed.
func TestReadersLetRqlite10CompactItsLog(t *testing.T) {
	testkit.Slow(t)
	const entries = 4096
	for name, c := range map[string]struct {
		version string
		isBrief bool
		writes  int
	}{
		"reads after barriers":   {version: "v10.11.2", writes: 1},
		"reads that are entries": {version: "v10.0.0", isBrief: true, writes: 1},
		"an earlier version":     {version: "v9.4.2", isBrief: true},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, cluster *rqlitetest.Cluster, e *client.Engine) {
				ctx := t.Context()
				if c.isBrief {
					ctx = enginectx.Brief.Mark(ctx)
				}
				// Neither client makes enough reads to notice the growth by itself.
				readers := []*client.Engine{e, open(t, cluster)}
				for i := range entries {
					_, err := readers[i%2].Query(ctx, engine.Linearizable, selectOne)
					succeeds(t, err)
				}
				synctest.Wait()
				rows, _ := cluster.SQL(ctx, `SELECT token FROM quorate_forwarded`)
				if n := requests(cluster, rqlitetest.KindExecute); n != c.writes || len(rows) != c.writes {
					t.Errorf("%d writes have stored %d rows, want %d", n, len(rows), c.writes)
				}
			}, rqlitetest.Version(c.version))
		})
	}
}
