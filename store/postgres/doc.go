// Package postgres is Quorate's engine on PostgreSQL 14 or newer.
//
//	st, err := store.Open(ctx, postgres.Server("postgres://app:secret@db.example.com/app"))
//	if err != nil {
//		return err
//	}
//	defer st.Close()
//
// It is the only package of the module that imports github.com/jackc/pgx/v5, and uses
// its connection alone, not the pool and not the type system.
//
// # A call is one message
//
// [Engine.Exec] sends all statements at once, and the server ends the transaction
// when it reads the end of the message. So a transaction takes one round trip, and its
// outcome is certain unless the connection broke after the message left, or a synchronous
// standby did not confirm the commit.
// Statements are prepared when a connection first sees them, with the types of their
// arguments. Commits and loads bind an array for each column, so their statements serve any
// number of rows. Other lists have 64 rows at most, since more gain nothing.
// An application's statements whose arguments take their columns' types are not kept prepared,
// and for times, durations and bytes the engine first asks for those types in a round trip.
//
// Prepared statements keep their plans. One made when a table was small would read the
// whole of it for each row once it has grown, so the engine's sessions prefer indexes
// (enable_seqscan and others are off), and statements are prepared again after a minute.
// The application's statements in a commit or a workspace's transaction get the server's
// settings. Use a connection of your own for other SQL.
//
// # Locks
//
// A call of [Engine.Exec] that waits more than 200 ms for another transaction's lock
// fails with [engine.ErrLocked], so that one locked row holds up nothing else. A
// lock_timeout in the connection string overrides that. Interactive transactions
// and queries wait as long as their context allows, and schema changes try again for as long.
// Quorate's own writes have shorter limits, and wait on a part of the pool: see docs/postgres.md.
//
// # Failures of the network
//
// A call ends within 200 ms of its context, whatever the server does. A connection that
// has fallen silent is given up, with the idle ones that may share its fate; without a
// context, that takes about ten seconds. Of several hosts the primary is used. During a
// failover calls wait for the new one, for as long as [WithRetryTimeout] allows.
//
// # Who is trusted
//
// In a schema where several roles may create objects, one of them could create a table
// before Quorate does, or a function that fits a call better than PostgreSQL's own. It
// would run with the rights of this connection. So every new connection looks at the
// schemas on its search_path, and fails with [ErrForeignOwner] if such an object belongs
// to a role other than these: the connection's own and those it is a member of,
// superusers, the owners of the schema and of the database, and the ones named by
// [WithTrustedOwners]. A schema with the name of the connection's role comes first by default, so
// it too must belong to one of these.
//
// Texts of the server are quoted in errors without the password, on one line, and
// shortened.
//
// # Time
//
// [engine.Now] in Exec is when the transaction began, by the server's clock. A
// statement that then waited for another transaction uses a time that has passed: it
// finds a lease that has just run out still held, and grants one a little shorter. Both
// are safe. In an interactive transaction, which may be open for long, it is when the
// call began.
//
// # Order and interleaving
//
// Transactions run at READ COMMITTED and side by side. Numbers of the outbox are
// taken in order but become visible with their transaction, so a lower one may appear
// after a higher one was read. The store never continues from a number: it reads what is
// there, and removes what was acknowledged. The numbers of one execution do appear in
// order.
//
// NUL cannot be stored and is refused.
//
// # Poolers
//
// No lock, setting or other state outlives a transaction, so a pooler in transaction
// mode, such as PgBouncer, is no obstacle. It is recognised because it refuses or ignores
// the settings above; use [WithUnpreparedStatements] for one that passes them on. Statements
// are then sent unprepared, and each transaction sets the connection string's search_path and
// timeouts for itself. See docs/postgres.md, also for standbys and roles.
package postgres
