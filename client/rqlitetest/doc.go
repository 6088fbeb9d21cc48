// Package rqlitetest runs a simulated rqlite cluster inside a test. Use it to test programs that talk to rqlite. It
// lets a test trigger rare failures on demand, such as a leader that is lost between a commit and its response, or a
// follower that forwards a write twice.
//
// The nodes implement rqlite's HTTP protocol on top of one shared in-memory SQLite database. They respond as rqlite
// 10.2.7 does, including its quirks. [Emulate] adds the quirks of older releases.
//
// # Starting a cluster
//
//	c := rqlitetest.Start(t)          // 3 nodes on loopback, closed with the test
//	open(c.URLs())                    // the program under test
//	rows, err := c.SQL(ctx, "SELECT count(*) FROM jobs") // what is really stored
//
// [New] starts a cluster outside a test. [Cluster.SQL] and [Cluster.Exec] access the database directly, bypassing HTTP
// and all faults. [Cluster.Log] reports the requests that each node received, how often each request was applied, and
// how it ended. [Node.Accepted] counts connections.
//
// # Fake time
//
// With [InMemoryNetwork], the cluster uses no real sockets. A whole test can then run in a testing/synctest bubble,
// where a timeout of several minutes passes instantly:
//
//	synctest.Test(t, func(t *testing.T) {
//		c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork())
//		tr := &http.Transport{DialContext: c.DialContext}
//		defer tr.CloseIdleConnections()
//		...
//	})
//
// # Request faults
//
// [Cluster.Inject] applies an [Action] to the requests that a [Match] selects. A Match can select requests by node and
// by kind, limit their number, and set a probability.
//
//	c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute, Times: 1}, rqlitetest.ResetApplied())
//
// These actions fail a request without applying it:
//   - [NoLeader] responds with 503 "leader not found", or with 500 if the request asks for a redirect.
//   - [RedirectTo] redirects to a node or to a host outside the cluster. [RedirectNext] redirects in a loop.
//   - [ErrorUnapplied] responds with 200 and a top-level error, such as [TextNotLeader].
//   - [Unauthorized] responds with 401. To change credentials permanently, use [Cluster.SetAuth] or [Node.SetAuth].
//   - [Reset] and [ResetUnread] reset the connection.
//
// These actions apply a request, but the response does not show what happened:
//   - [ErrorApplied] responds with 200 and a top-level error.
//   - [ResetApplied], [CloseApplied] and [CutAnswer] end the connection before or during the response.
//   - [HangApplied] never responds, and [Slow] can delay the response.
//   - [ApplyTwice] applies the request twice, as when a follower forwards it twice.
//   - [Repeat] applies the request twice, and lets the test change the database in between.
//
// These actions produce unexpected responses:
//   - [FewerResults], [MoreResults] and [LoseReturning] alter the results.
//   - [FailStatement] fails one of the request's statements, which rolls back a transaction.
//   - [HTML], [HugeBody] and [Respond] replace the response.
//   - [Edit] modifies the real response, and [Func] decides separately for each request.
//
// These actions delay a request:
//   - [Slow] can delay it before it is applied, and [Hang] never serves it.
//   - [Block] holds it until the fault is removed.
//   - [Action.Before] and [Action.After] add delays to any action.
//
// # Connection faults
//
//   - [Node.Silence] stalls the open connections, while new connections work.
//   - [Node.BlackHole] accepts connections, but never responds on them.
//   - [Node.DropDials] keeps new connections from being established.
//   - [Node.DoomIdle] closes each idle connection just as its next request is written.
//   - [Node.CloseIdle] closes the idle connections, and [Node.ResetConns] resets all connections.
//
// # Node faults
//
//   - [Node.Stop] resets a node's connections, and refuses new ones until [Node.Restart].
//   - [Node.Pause] makes requests hang until [Node.Resume], including requests that other nodes forward.
//   - [Node.Isolate] cuts a node off from the other nodes, but not from clients, until [Node.Rejoin].
//   - [Node.Freeze] and [Node.Lag] make a node's reads stale until [Node.Thaw].
//   - [Node.ResumeStale] resumes a leader that has not yet noticed that it was replaced.
//
// # Leaders
//
// The first node is the initial leader. If the leader is stopped, paused or isolated and a majority of the nodes
// remains, a new leader is elected after the [ElectionTimeout]. The election picks the first live node that is up to
// date, or the first live node if none is. A leader without a majority steps down after its [LeaderLease]. A test can
// also change the leader itself: [Cluster.Elect] does so immediately, and [Cluster.LoseLeader] after a period without a
// leader.
//
// # Guarantees
//
// Commits are atomic and totally ordered under every fault, because a node checks that it is the leader and applies a
// write in one step. Reads at the level strong see all earlier commits. So do linearizable reads, except after
// [Node.ResumeStale], which plays a fault of the real server.
//
// Reads at the levels weak and none see the serving node's own state. All nodes normally read the same database. A node
// gets its own copy at the next write if it is lagging, frozen or isolated, or if it was paused while it was the
// leader.
//
// A test in this package compares the responses with those of a real server: their structure, key order, counters,
// error texts, status codes and headers.
//
// # Limitations
//
//   - The cluster does not run Raft.
//   - The endpoints /db/backup, /db/load, /db/sql, /boot, /snapshot, /reap and /remove respond with 501.
//     So does a write with the parameter queue.
//   - The parameter db_timeout is validated, but has no effect.
//   - Statements are never rewritten, as if each request had the parameters norwtime and norwrandom. SQLite evaluates
//     random() and the time functions, and a lagging node evaluates them again for its own copy.
//   - Valid credentials grant all permissions.
//   - A transaction that is begun by sending BEGIN to /db/query ends with that request.
package rqlitetest
