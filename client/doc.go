// Package client connects Quorate to an rqlite cluster over HTTP. It finds the leader, follows it when it changes, and
// retries a request whenever that is safe.
//
// Most programs only pass [Cluster] to actor.Open, fleet.Open or store.Open:
//
//	s, err := actor.Open(ctx, client.Cluster([]string{"http://node1:4001", "http://node2:4001"}))
//	if err != nil {
//		return err
//	}
//	defer s.Close(ctx)
//
// To run your own SQL without a store, call [Open], which returns the [Engine]. docs/rqlite.md explains how to set up a
// cluster.
//
// # Guarantees
//
//   - [Engine.Exec] applies its statements atomically and at most once. It resends them only if they were certainly not
//     applied.
//   - The error of a write says whether the write was not applied, was applied, or has an unknown outcome.
//   - A read is retried after any temporary failure, until its context ends. It then returns at once, but its request may
//     run until it is 250 ms old, so that the connection stays usable.
//   - A linearizable read sees every write that was acknowledged before the read began. It costs an entry of the Raft log.
//     See "What a read sees" in docs/rqlite.md.
//   - Errors and logs never contain credentials. Text that they quote from a server is limited to one line of 1 KiB.
//
// # Failover
//
// The client sends requests directly to the leader, because a follower that forwards a write may send it twice. When the
// leader is lost, all callers share one search for its successor, which makes a few requests per second. One request then
// tries the new leader before the others follow.
//
// If a request hangs for half a second, the client asks the other nodes which node leads. If they have elected a new leader,
// the client abandons its requests to the old one. If they can reach the leader but the client cannot, the client sends
// its requests through a follower until the leader responds again.
//
// If the leader rejects the client, as with a wrong certificate or password, the client asks the other nodes whether one
// of them has taken over. If none has, the call fails within half a second.
//
// The client lists the cluster's nodes every 20 s, even while it is idle, so that it can fail over to nodes that have joined.
//
// A node whose disk is full is avoided for 30 s. If it remains the leader although it cannot store rows, the client asks it
// to step down. That requires rqlite's permission "leader-ops".
//
// # Behind a load balancer
//
// The address of a load balancer can be the only URL. If the leader's advertised address is unreachable, or leads to a
// different cluster, the client uses the configured address, and the node that receives a request forwards it.
//
// Each forwarded write inserts a token into the table quorate_forwarded, so that a duplicate has no effect. The first such
// write creates the table, which keeps the last 100,000 tokens. If a write was duplicated, its error matches
// [engine.ErrApplied]. During a change of leader, the error may match [engine.ErrOutcomeUnknown]. The store handles both.
//
// Behind a load balancer, only [WithAttemptTimeout] detects a node that hangs, and writes wait for each linearizable
// query: see [Engine.Query]. Avoid load balancers that pin a client to one node: rqlite cannot forward text that is not UTF-8,
// so a read of such text is retried until it reaches the leader directly. Quorate itself never writes such text.
//
// # Who gets the credentials
//
// Every request carries the credentials. The client sends requests only to:
//   - the URLs that you have configured;
//   - up to 128 nodes that a known node lists as members of its cluster, unless you use [WithConfiguredNodesOnly]. A node
//     with TLS cannot add a node without TLS.
//
// A redirect is followed only to one of these nodes, with the same method, body and parameters.
//
// # Protection against the wrong cluster
//
// An advertised address can lead to a different cluster, as localhost does when you connect through a tunnel. Before a
// discovered node gets any of your statements, the client checks that it shares the Raft log of the configured nodes.
// The check takes four strong reads per node, and requires rqlite 8.38.1.
//
// The first worker also records an identity for the store in quorate_migrations. Backups and "quorate copy" preserve it.
// An engine that is opened later, or that serves a worker, checks the identity on each new connection, and refuses a
// different store with [engine.ErrUnavailable]. If the identity was created after the engine's last check, the engine
// assumes that an older backup was restored, logs a warning, and continues.
//
// A node may also be removed, wiped and reused for another cluster. So when the client connects to a node to which it has
// no other connection, it compares the node's list of members with the last known one. It refuses the node if the known
// cluster continues without it. That takes one request and the permission "status". If the list does not arrive within two
// seconds, the client uses the node without it, unless it has seen the node leave the cluster.
//
// # A distant cluster
//
// List all nodes in the URL. The client verifies each node that it has to discover, which adds about ten round trips per
// node to [Open]. From about 300 ms away, it discovers no nodes at all.
//
// A request for up to 16 loads takes one round trip to the leader, and any other read takes two. Only small lists share a
// request, as actor.Store.List describes. Four of the others run at once, unless you raise actor.WithInFlight.
//
// # Distant nodes
//
// Before rqlite 10.5.3, batches are replicated and stored in the Raft log uncompressed. Allow for a larger log, and for the
// bandwidth that a lagging node needs to catch up. Smaller batches overlap better, so actor.WithMaxBatch(256) can raise
// throughput slightly, at the cost of more requests.
//
// # Your own SQL
//
// Every node executes a write separately, so the client substitutes the current time and random values before it sends a
// statement. docs/rqlite.md lists the common differences from SQLite, and [Engine.Query] lists those in returned values.
// These are the rare ones:
//
//   - The client cannot substitute values in a column default, a trigger or a view, so it refuses a write that reaches
//     one with the time or a random value, whatever a trigger's WHEN says. It notices another client's change to the
//     schema within two seconds, provided that the leader responds within 250 ms.
//   - Three such writes are not refused: Quorate's own if they fire your trigger, a REPLACE that turns NULL into a default,
//     and one that selects from Quorate's views, such as quorate_jobs.
//   - randomblob() is refused for several rows of an UPDATE or SELECT, and with a size that is neither a number nor an
//     argument. total_changes() is refused too. Pass the values as arguments.
//   - random() for several rows fails in an aggregate and in a recursive query. It also fails in a condition or window over
//     a join, a view or a table without rowids. Elsewhere its values are uniform, but any four of them reveal the rest.
//   - In a SELECT from one table, random() is derived from the rowid. Over a join, a view, groups, a WITH or a table without
//     rowids, it depends on the order in which rows are read. So does randomblob() in any SELECT with FROM. Nodes can choose
//     different query plans and then diverge, so the client logs a warning. A LIMIT without a full ORDER BY has the same
//     risk, but gets no warning.
//   - A VACUUM on one node may change the rowids of a table that has no INTEGER PRIMARY KEY, and so its random values.
//   - For one second after another client has created an index on a date or time function, a write may not use that index.
//   - 'localtime' and 'utc' depend on each node's time zone, so the client logs a warning. Give all nodes the same zone.
//   - last_insert_rowid() and changes() start at 0 on a node that has restarted. Use them only in the same commit as the
//     write that they refer to.
//   - To read bytes from an expression or an untyped column, select hex(x). rqlite sends such bytes as text, and corrupts
//     those that are not UTF-8, so the query fails. A BLOB column is read correctly, but hex(x) is much faster for large values.
//   - Before rqlite 9.4.2, a statement with RETURNING must be the only one in [Engine.Exec], because the server does not roll
//     back if it fails. For the same reason, its failure is reported as an unknown outcome, even if it only violated a
//     constraint. rqlite 8 cannot return a blob: the write is then applied, and its error matches [engine.ErrApplied].
//   - rqlite returns the rows of RETURNING only if its own parser understands the statement. For example, it does not
//     understand names in square brackets. rqlite 8 also rejects backticks, and needs double quotes around names such
//     as key and plan. Such a write is applied, and its error matches [engine.ErrApplied].
//   - A text argument of the form x'…' is refused, because rqlite would store a blob. Pass bytes, and cast them to text.
//
// # Concurrent reads
//
// An rqlite node keeps two idle read connections to its SQLite file, and parses the whole schema whenever it opens
// another. Many concurrent reads are therefore expensive, so the asynchronous store limits how many it sends at once. If the
// nodes are far apart, allow for more CPU on the leader: reads wait for the same round of consensus and then run together.
//
// Each store has up to eight requests for loads in flight. If dozens of busy stores share a cluster, the leader spends
// most of its time on small requests. Open each store with actor.WithInFlight(0, 1), so that it sends fewer and larger
// ones. A load may then wait for the request before it.
//
// Do not lower rqlite's flag -db-max-ro-conns. A few slow queries would then stall writes and the client's checks of the leader.
//
// # The Raft log of a cluster that is only read
//
// rqlite 10 shortens its log only after the database has changed. So the client whose read becomes entry 4,096, or a
// multiple of that, inserts a token into quorate_forwarded. If its user may not write, it logs a warning instead.
//
// # What an error means
//
// An invalid URL or option is reported as an [*engine.InvalidError]. Every other error is an [*engine.Error], and matches
// one of three kinds:
//
//	situation                                          kind                      reason
//	no node reachable, or no leader, until ctx ended   engine.ErrNotApplied      engine.ErrUnavailable, engine.ErrNoLeader
//	ctx ended before the request was sent              engine.ErrNotApplied      engine.ErrUnavailable, the context's error
//	ctx ended while the request was under way          engine.ErrOutcomeUnknown  the context's error
//	connection lost, or no answer in time              engine.ErrOutcomeUnknown  engine.ErrUnavailable
//	the leader stepped down while it committed         engine.ErrOutcomeUnknown  engine.ErrUnavailable
//	a statement was refused; all were undone           engine.ErrNotApplied      *engine.StatementError
//	a statement cannot be sent unchanged               engine.ErrNotApplied      *engine.InvalidError
//	credentials refused                                engine.ErrNotApplied      engine.ErrUnauthorized
//	TLS not trusted, or not spoken                     engine.ErrNotApplied      engine.ErrInsecure
//	disk full, at the next leader as well              engine.ErrNotApplied      engine.ErrFull
//	disk of the leader full when it stored the rows    engine.ErrOutcomeUnknown  engine.ErrFull
//	request refused as a whole (status 4xx)            engine.ErrNotApplied      engine.ErrProtocol, *ServerError
//	applied, but the results cannot be read            engine.ErrApplied         engine.ErrProtocol, *DecodeError
//	an answer above the limit                          engine.ErrOutcomeUnknown  engine.ErrTooLarge
//	an answer that makes no sense                      engine.ErrOutcomeUnknown  engine.ErrProtocol
//	the engine is closed                               by what was sent          engine.ErrClosed
//
// A read changes nothing, so its error always matches [engine.ErrNotApplied].
package client
