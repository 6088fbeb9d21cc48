// Package postgres is Quorate's engine on PostgreSQL 14 or newer.
//
//	st, err := store.Open(ctx, postgres.Server("postgres://app:secret@db.example.com/app"))
//	if err != nil {
//		return err
//	}
//	defer st.Close()
//
// An application that has a pgxpool.Pool passes [Like] of it instead.
//
// It is the only package of the library that imports github.com/jackc/pgx/v5, and uses
// its connection alone, not the pool and not the type system.
//
// # A call is one message
//
// [Engine.Exec] sends all statements at once, between BEGIN and COMMIT.
// So a transaction takes one round trip, and its
// outcome is certain unless the connection broke after the message left, or a synchronous
// standby did not confirm the commit.
// Statements are prepared when a connection first sees them, with the types of their
// arguments. Commits and loads bind an array for each column, so their statements serve any
// number of rows. Other lists have 64 rows at most, since more gain nothing.
// The application's statements in a commit are not kept prepared beyond their batch,
// and for times, durations and bytes the engine first asks for those types in a round trip.
//
// Prepared statements keep their plans. One made when a table was small would read the
// whole of it for each row once it has grown, so the engine's sessions prefer indexes
// (enable_seqscan and others are off), and statements are prepared again after a minute.
// The application's statements in a commit or a workspace's transaction get the server's
// settings. What those of a commit set or leave behind ends with them. Use a connection of your own for other SQL.
//
// # Locks
//
// A call of [Engine.Exec] that waits more than 200 ms for another transaction's lock
// fails with [engine.ErrLocked], so that one locked row holds up nothing else. A
// lock_timeout in the connection string overrides that. Interactive transactions
// and queries wait as long as their context allows, and schema changes try again for as long.
// Quorate's own writes have shorter limits, and wait on a part of the pool:
//
//   - A batch waits about 200 ms for a lock, and the application's statements in it get 300 ms together. During the
//     second after a batch was held up, these limits are 10 ms and 100 ms. A lock_timeout in the connection string
//     applies to the writes that then wait by themselves.
//   - A trigger could catch the error of such a limit. So the application's statements count only if together they
//     took less time than the limit. Otherwise they are undone, and run again without it.
//   - An overloaded server keeps batches waiting at locks of its own, as when a table grows. Such a batch is not held up
//     while no transaction blocks a table: it tries again whole, with limits of 0.4, 0.8 and 1.6 s.
//   - Writes that wait or are slow get a quarter of the pool, and one more connection to look whether a lock is
//     free. The parts of batches get an eighth, and interactive transactions three quarters.
//   - In an actor.Store or actor.Log up to 1,024 writes may wait, and half of actor.WithMaxPending. Further ones
//     fail with [engine.ErrLocked] or [engine.ErrInterrupted]; a fleet repeats their steps later. Sends do not
//     count, and all wait. Writes that are queued behind one that waits count towards actor.WithMaxPending.
//   - A write that shares a batch with blocked ones of its kind, such as commits with the same statement, waits
//     until they are told apart. That takes about one request for each.
//   - Writes of the synchronous store, deletions, replays and Exec each take a connection for their first try, so
//     hundreds of blocked ones form a queue. The last three fail with [engine.ErrLocked] after that try.
//   - Reads, lease renewals and batches skip that queue, but need a free connection. They wait long only if slow
//     statements in Exec, or blocked calls under a long lock_timeout in the connection string, fill the whole pool.
//
// A lock on a whole table of Quorate's stops all who need that table.
//
// These rules hold for commits, sends, event logs and coordination, whatever the lock is: a row, a table, a unique or
// foreign key, or an advisory lock. Steps whose deferred triggers need their own transaction count among the slow writes. A
// handler keeps its worker while it waits for a send or a checkpoint, and a workflow may keep it for the commit before a
// step. While many writes wait, a process causes about a hundred lines a second in the server's log. A batch is also undone
// and repeated if its statements have left a cursor open or met a deferrable constraint.
//
// # Failures of the network
//
// A call ends within 200 ms of its context, whatever the server does. A connection that
// has fallen silent is given up, with the others that may share its fate; without a
// context, that takes about ten seconds. The server gives it up after the same time, and frees its locks. Of several hosts the primary is used. During a
// failover calls wait for the new one, for as long as [WithRetryTimeout] allows.
//
// An engine uses one server at a time, and does not go back to an earlier timeline, which an old primary has. Such a
// server counts as a restored backup only if it answers in the place of the one that was used, and was started after
// that one's last answer. If the role may not call pg_control_system and pg_current_wal_lsn, timelines are not compared.
//
// It prefers the host with the latest timeline when it starts, and when a synchronous standby does not confirm a commit. It
// stays on an old primary that it has never lost and that still commits. Another cluster is accepted unless it holds
// another store. For that, the first worker gives a store an identity in quorate_migrations. Dumps, "quorate copy" and
// logical replication of that table take it along. Nothing is refused if either store has none, or if a process without
// a worker was opened before its store got one.
//
// The server's probes for a silent client end at a proxy or pooler, which has to probe its own clients. If a pooler loses
// the server during a write, Exec returns [engine.ErrOutcomeUnknown], and the store repeats the request.
//
// A large request may wait for as long as the server is busy with an earlier statement of it. Silence that begins meanwhile
// is noticed later, since the kernel probes ever more rarely. A pooler's own tcp_user_timeout does end such a wait, so make
// that longer than the slowest statement.
//
// # A synchronous standby that is unreachable
//
// If a deadline or an administrator cancels a commit's wait for the standby, the primary shows a commit that a failover
// would lose. So a write, and its repetition by any process, fail with engine.ErrOutcomeUnknown at their time limit. The
// store's Settle and Resolve fail too, even if the primary has the commit: ask again when the standby is back or promoted.
// Ping fails with [engine.ErrUnavailable]. A call's reply, a workflow's result and a stream's entries are held back until
// the standby has them. Other reads work, so a handler or publisher can run for an event that is then lost.
//
// To wait for the standby where no row changes, the engine commits an empty WAL message with the prefix quorate, which
// consumers of logical decoding can ignore. That needs EXECUTE on pg_logical_emit_message, which all roles have by default.
//
// # Sequences after logical replication
//
// Sequences are compared with their tables when a store opens, and before the first write to each server. That covers
// processes that keep running through a switchover, also behind PgBouncer. What follows if one is behind depends on the
// role:
//
//   - If it owns the tables, or has UPDATE on the sequences, all sequences are advanced, and that is logged. They go on
//     from about 1.8e15, so counts of accepted events jump once.
//   - If it has USAGE or SELECT on them, opening, writes and a fleet's Ready fail with [engine.ErrSchema] until the owner
//     has run "quorate migrate".
//   - If it has no right on them, nothing is noticed, and "quorate check" notes that it could not look.
//
// SendTx, other languages and earlier releases send without this check, so run "quorate migrate" before a switchover.
//
// # Who is trusted
//
// In a schema where several roles may create objects, one of them could create a table
// before Quorate does, or a function that fits a call better than PostgreSQL's own. It
// would run with the rights of this connection. So every new connection looks at the
// schemas on its search_path, and fails with [ErrForeignOwner] if such an object belongs
// to a role other than these: the connection's own and those it is a member of,
// superusers, the owners of the schema and of the database, and the ones named by
// [WithTrustedOwners] or by the key trusted_owners=migrator,billing of the connection string.
// A schema with the name of the connection's role comes first by default, so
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
// Transactions run side by side, at READ COMMITTED unless the database has another default. Numbers of the outbox are
// taken in order but become visible with their transaction, so a lower one may appear
// after a higher one was read. The store never continues from a number: it reads what is
// there, and removes what was acknowledged. The numbers of one execution do appear in
// order.
//
// NUL cannot be stored and is refused.
//
// While events arrive, each process of a fleet reads pg_locks up to 50 times a second, to see who is sending. If that right
// is revoked, it waits for all transactions of the server instead, and an event that another service inserts can be
// overtaken. With a CACHE above 1 on the inbox's sequence, events are handled late and out of order. A running fleet logs
// each of the two within a minute, with the cure.
//
// While a transaction that has sent an event stays open, workers read some events twice. Under an old snapshot, as that of
// pg_dump, polls skip the events that were handled meanwhile, but a process that gains slots has to go through them.
//
// # Poolers
//
// No lock, setting or other state outlives a transaction, so a pooler in transaction
// mode, such as PgBouncer, is no obstacle. It is recognised because it refuses or ignores
// the settings above; use [WithUnpreparedStatements] for one that passes them on. Statements
// are then sent unprepared, and each transaction sets the connection string's search_path and
// timeouts for itself. Only Quorate's own statements get the planner's settings there. See docs/postgres.md.
//
// Each transaction likewise sets the connection string's role and synchronous_commit. The timeouts are lock_timeout,
// statement_timeout and idle_in_transaction_session_timeout.
//
// Other settings of the connection string go to the pooler. If it refuses one, [Open] fails at once: use ALTER ROLE … SET.
// A proxy that refuses the start-up parameter "options" counts as a pooler. Behind either, the default pool has a fixed
// size of 16.
//
// PgBouncer 1.18 can exit with "bad server state" when it loses the server during a cancellation, as pgx sends at a time
// limit. The notes of version 1.19 name a fix. Run a recent version, under a service manager.
//
// # Schemas
//
// New tables go into the first schema of the search_path that exists, on which the role needs CREATE. If Quorate's tables
// are anywhere on the path, they are used where they are. An application's table with one of their names is left alone if
// it is in a later schema, so keep Quorate's schema off the application's own path.
//
// quorate_send and the triggers name their schema. After that was renamed, they fail, or write to the tables in a schema of
// the old name. The same holds for a dump that is restored under another name. So run "quorate migrate" before anybody
// writes. Opening a store repairs them too. If it may not migrate, it fails with [engine.ErrSchema].
//
// # Citus
//
// Quorate's tables have to be plain tables of the coordinator. Sending each write straight to a node would take a second
// storage layer and weaken the guarantee of progress, for a small gain.
//
//   - If they are distributed or reference tables, call undistribute_table for each. Citus refuses that for a table with an
//     identity column, such as outbox: move its rows into a plain table of the same name and shape.
//   - In a distributed schema they cannot be created: "triggers are not supported on distributed tables". Call
//     citus_schema_undistribute.
//   - If Citus manages them on the coordinator, as with citus.use_citus_managed_tables, a warning names them, and a fleet
//     may not run. Turn that setting off, and move them into a new schema with "quorate copy".
//
// If a link breaks between the two phases of a commit, a worker node's rows stay hidden until Citus recovers the
// transaction, by default within about a minute. A workflow's next step misses them too, and the log warns of that.
//
// # Keys of the connection string
//
// A URL and a list of key=value take libpq's keys. Any other key is a setting for the server, such as search_path.
//
//   - These work as in libpq: host, hostaddr, port, dbname, user, password, passfile, service, connect_timeout,
//     options, application_name, fallback_application_name and load_balance_hosts. Hosts are shuffled once for each
//     process.
//   - So do sslmode, sslrootcert, sslcert, sslkey, sslpassword, sslcertmode, sslsni, sslnegotiation, requiressl,
//     ssl_min_protocol_version, ssl_max_protocol_version, channel_binding and require_auth. But the modes prefer
//     and allow are refused, since they fall back to plain text.
//   - keepalives, keepalives_idle, keepalives_interval, keepalives_count and tcp_user_timeout replace the engine's
//     own values, which notice a dead server in about 10 s. They do not apply to the connections of [WithDialContext].
//     The server gets the same values as tcp_keepalives_… and tcp_user_timeout, in place of its own and the role's.
//     It gets none with keepalives=0, or if the connection string has one of these settings for it.
//   - These are accepted, and have no effect: target_session_attrs, sslcompression, gsslib, gssencmode=disable or
//     prefer, and pgx's pool_…, default_query_exec_mode and cache capacities.
//   - With these [Open] fails with [engine.ErrInvalid], and names the key: sslcrl, sslcrldir, sslkeylogfile,
//     requirepeer, gssencmode=require, gssdelegation=1, replication, scram_…_key and oauth_….
//
// Open also fails if the password has slipped into another value, as in "user= password=…". Write an empty value as
// two single quotes. Environment variables are those that pgx reads; PGHOSTADDR, PGSSLCRL and PGGSSENCMODE are not
// among them. The files of passfile, sslrootcert, sslcert and sslkey are read for each new connection.
//
// # Settings of the server
//
// So that values arrive exactly, sessions have client_encoding=UTF8, extra_float_digits=3 and bytea_output=hex. The
// application's SQL in a step runs with these too. With standard_conforming_strings=off, Open fails.
//
// A commit or send with a value of 1.5 KB or more runs with default_toast_compression=lz4 if the server has lz4, so
// standbys need lz4 too. To prevent that, set default_toast_compression for the server, for the role or in the connection
// string.
//
// The table executions is created with fillfactor=60, so that updates are faster and leave the indexes alone. Where disk is
// scarce, raise it with ALTER TABLE. If another program has made the table, it has the server's default of 100.
package postgres
