// Package client is the rqlite engine: it stores Quorate's executions in an rqlite cluster, over
// HTTP.
//
//	s, err := actor.Open(ctx, client.Cluster([]string{"http://node1:4001", "http://node2:4001"}))
//	if err != nil {
//		return err
//	}
//	defer s.Close(ctx)
//	done, err := s.Commit(ctx, &store.Commit{Execution: store.NewExecution("invoice")}).Await(ctx)
//
// [Open] returns the [Engine] itself, for programs that bring their own SQL.
//
// # What happens to a request
//
// It goes directly to the leader, since a follower that forwards a write may do so twice. If that
// node does not lead, or cannot be reached, one search finds the new leader for all callers, with a
// handful of requests per second, and one request tries the new leader before the others follow. A
// write is sent again only if it was surely not applied; a read also if it may have been answered.
// If a request hangs for half a second, the client asks the other nodes whether they have another
// leader; if they do, it gives up at the old one at once. If they reach the leader and the client does not,
// requests go through one of them, as behind a load balancer, until the leader answers again.
//
// A node whose disk is full is avoided for 30 s. If it stays leader without being able to store
// rows, it is asked to step down, for which the user needs rqlite's permission "leader-ops".
//
// The first worker gives a store an identity in quorate_migrations, which backups and "quorate copy" take along. An engine
// that was opened after that, or serves a worker, asks each new connection for it, and refuses another store with
// [engine.ErrUnavailable]. A store whose identity is younger than the engine's last new connection is taken for a restore
// of an older backup, with a warning.
//
// # Behind a load balancer
//
// One address in front of the nodes is enough. If the address that the leader advertises has never
// answered, requests go to the configured one, and the node that gets them forwards them. A write then
// leaves a token in the table quorate_forwarded, so that a second copy does nothing; if there was one,
// the error is [engine.ErrApplied], which the store settles by itself. The first such write creates the
// table, and it keeps the last 100,000 tokens. A hung node is noticed only by [WithAttemptTimeout].
//
// Requests are also forwarded if another cluster listens at the leader's address, as localhost may through a tunnel.
// During a change of leader, the error of a forwarded write may be [engine.ErrOutcomeUnknown]. rqlite cannot forward
// text that is not UTF-8, which only another program can write. A read of such a row is retried until the balancer
// picks the leader, so avoid balancers that pin a client to one node.
//
// # Who gets the credentials
//
// Every request carries them, and requests go to these nodes only:
//   - the configured ones, at the very URLs that were given;
//   - those that a node of this set lists as nodes of its cluster, at most 128 of them, and never one
//     without TLS if the node that lists it has TLS. [WithConfiguredNodesOnly] leaves these out.
//
// A listed address may lead elsewhere from here, as localhost does through a tunnel. So it gets none of the
// application's statements until it has shown that it shares the Raft log of the configured nodes. That takes
// four reads at the level strong, once for each engine, and rqlite 8.38.1.
//
// A redirect can only choose among these nodes. It is followed as POST, with the whole body and parameters.
//
// # Your own SQL
//
// Each node runs a write for itself, so the client puts its own time and random values into the statement. docs/rqlite.md
// has the common differences from SQLite. These are the others:
//
//   - The client cannot do that for a column's default, a trigger or a view, and warns of those in [Open] and
//     [Engine.Define]. So do not write from a view that reads the clock, such as quorate_jobs.
//   - randomblob() for several rows of an UPDATE or SELECT is refused. So is a size that is neither a number nor an
//     argument, and so is total_changes(). Pass the values as arguments.
//   - random() for several rows fails in an aggregate and in a recursive query. It also fails in a condition or window over
//     a join, a view or a table without rowids. Where it works it is evenly spread, but four of its values give away the
//     others.
//   - random() goes by rowids in a SELECT from one table. Over a join, a view, groups, a WITH or a table without rowids it goes
//     by the order of reading, as randomblob() does in any SELECT with FROM. Each node plans by its own statistics, so they
//     may then differ, and the client warns. It does not warn of a LIMIT without a full ORDER BY, which has the same risk.
//   - A VACUUM of one node may change the rowids of a table that has no INTEGER PRIMARY KEY, and with them its random values.
//   - A write may miss an index on a function for times during the first second after somebody else has made it.
//   - 'localtime' and 'utc' go by each node's zone, and the client warns of them. Give all nodes one zone.
//   - last_insert_rowid() and changes() start at 0 on a node that has restarted. Use them only after their write, in the
//     same commit.
//   - [Engine.Query] returns a DATE, DATETIME or TIMESTAMP column as RFC 3339. It takes an integer there for Unix time, and
//     a text that is no time for the year 1. A BOOLEAN is 0 or 1. To get what is stored in a column at, select +at.
//   - rqlite returns the rows of RETURNING only if its own parser understands the statement. It does not understand
//     names in square brackets, for example. Such a write is applied, and its error is [engine.ErrApplied].
//   - An argument of the form x'…' is refused, since rqlite would store a blob. Pass bytes, and cast them.
//
// # What an error means
//
// A URL or an option that cannot be used is an [*engine.InvalidError]. All other errors are
// [*engine.Error] and match one of three kinds:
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
// Reads change nothing, so their errors are always engine.ErrNotApplied. What an error or the log
// quotes of a server is on one line, at most 1 KiB long, and without the credentials.
package client
