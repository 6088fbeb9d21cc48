// Package sqlite is Quorate's embedded engine, which needs no server and no cgo. It keeps a SQLite
// database in memory, or in a file that any number of processes on one host can share.
//
//	a, err := actor.Open(ctx, sqlite.File("fleet.db"))
//	if err != nil {
//		return err
//	}
//	defer a.Close(ctx)
//
// # Guarantees
//
//   - By default, an acknowledged commit survives a crash or a power failure: see [WithDurability].
//   - A query sees every commit that was acknowledged, in any process, before the query began.
//   - If a context ends during a transaction, the running statement is interrupted, the transaction
//     is rolled back, and the error matches [engine.ErrNotApplied].
//   - COMMIT is never interrupted. Only an I/O error during COMMIT leaves the outcome unknown.
//
// # Connections
//
// An [Engine] has one write connection, a few read connections, and one connection for checkpoints.
// It replaces any connection whose state is in doubt. The file is in write-ahead log (WAL) mode, so
// reads and writes do not block each other. Write transactions use BEGIN IMMEDIATE: they wait for
// the write lock at the start, and never fail halfway because another connection has committed. The
// caller's context and [WithBusyTimeout] limit that wait.
//
// Concurrent calls to [Engine.Exec] share a transaction, and therefore one fsync. They still fail
// independently: after a failure, the engine rolls back and runs the calls one by one.
//
// [Engine.Begin] starts an interactive transaction on the write connection. Other writes wait until
// it ends.
//
// # Files
//
// A database that [Open] creates is accessible only to its owner, unless you use [WithFileMode].
// The log (-wal) and the shared memory file (-shm) get the database's permissions and group.
//
// Each commit checks that the path still refers to the open file. If the file has been moved,
// replaced or deleted, writes fail with [ErrMoved].
//
// The engine needs only the database's directory. Temporary data beyond 4 MiB, such as a large
// sort, goes to a file in that directory, with the system's temporary directory as a fallback.
// [WithReadOnly] reverses that order. The environment variable SQLITE_TMPDIR overrides both.
//
// Deleted rows are overwritten with zeros (PRAGMA secure_delete). Their space is reused, so the
// file stops growing under a steady load. It does not shrink automatically, because that would make
// every commit write more pages. After a large deletion, run VACUUM with any SQLite tool.
//
// On Linux, a fleet's workers keep empty files in the directory .NAME-topics next to the database.
// These let a sender wake only the process that will handle its event, instead of all processes.
// The last worker to stop removes the directory, and a backup does not need it.
//
// # Another driver in the same process
//
// To access the same file through database/sql, use github.com/ncruces/go-sqlite3/driver:
//
//	db, err := driver.Open("file:fleet.db?_pragma=synchronous(full)&_pragma=fullfsync(on)&_pragma=secure_delete(on)" +
//		"&vfs=quorate&_timefmt=2006-01-02T15:04:05.000000000Z07:00")
//
// The first two pragmas give that driver [Full] durability. With secure_delete and this package's
// file system "quorate", it overwrites deleted data as the engine does, which an erasure relies on.
// _timefmt makes it write UTC times in the same format as the statements of a commit.
//
// Do not open the file with github.com/mattn/go-sqlite3 or modernc.org/sqlite in the same process.
// They use POSIX locks, which a process loses when it closes any descriptor of the file, and
// writing without those locks corrupts the database. Other processes may use any driver.
//
// On Linux with /proc mounted, the engine guards against this mistake. [Open] fails immediately if
// such a driver holds a lock on the file. If the driver takes a lock later, the engine keeps its
// own descriptors open until the lock is released, even after [Engine.Close]. Calls may fail in the
// meantime, with an error that names the cause. With [WithReadOnly], the guard misses a driver that
// takes its first lock just as a descriptor is closed. macOS and the BSDs have no guard, and
// Windows does not need one.
//
// # Extensions
//
// FTS5, R*Tree and Geopoly are built in. To add other modules, functions or collations, call
// AutoExtension of github.com/ncruces/go-sqlite3 before [Open].
//
// # Memory
//
// A connection may use up to 1 GiB, which is enough for
// SQLite's JSON functions on states and commits of the store's default limits.
// On 32-bit systems it may use 32 MiB, which is enough for states of about 4 MiB.
// Its memory grows as needed and keeps what it has until [Engine.Close]. A statement that
// needs more, and an answer above [WithMaxResponse], fail with
// [engine.ErrTooLarge].
//
// # Checkpoints
//
// A checkpoint copies the log into the database file. SQLite normally does that inside a COMMIT,
// which makes an occasional commit slow. This engine instead runs checkpoints in the background,
// concurrently with reads and writes. Under continuous writes, a background checkpoint never
// catches up, so the log would grow without limit. Once the log exceeds 16 MiB, the engine
// therefore pauses the writer briefly, lets the checkpoint and running queries finish, and restarts
// the log.
//
// The log stays below 64 MiB unless a single transaction is larger, another program keeps a read
// transaction open, or a query outlasts the writer's pause. That pause is limited to 0.1 s for a
// log of 16 MiB, and to at most 1 s for longer logs.
//
// # Why github.com/ncruces/go-sqlite3
//
// That package is SQLite translated to Go, so Quorate builds and cross-compiles without cgo. Its
// locks are compatible with SQLite in other processes. The engine uses its connections directly,
// without the pool of database/sql, and so has access to interrupts, busy handlers and typed error
// codes. On batches, modernc.org/sqlite and mattn's driver are about as fast.
//
// # Times through database/sql
//
// With _timefmt, the driver scans only that format into a time.Time. With Go 1.26, the column must also be declared
// as DATETIME or the like. For max(at), CURRENT_TIMESTAMP or rows that were written without _timefmt, scan into
// sqlite3.TimeFormatAuto.Scanner(&t). "WHERE at=?" misses such rows until you rewrite their times.
//
// # Restoring a backup
//
// Move the old -wal file away when you restore a backup, because SQLite applies it to whichever
// file has the database's name. [Open] detects this mistake for a fresh backup that [Engine.Backup]
// has rebuilt from rows. It cannot detect it for a page-by-page copy, and "quorate check" may
// accept the mixed data too.
//
// # macOS and Windows
//
// On macOS, a plain fsync leaves data in the drive's cache, so commits use F_FULLFSYNC. On Windows,
// a reader with [WithReadOnly] needs write permission on the -shm file while other processes use
// the database.
package sqlite
