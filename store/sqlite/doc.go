// Package sqlite is Quorate's embedded engine: a SQLite database in a file, which
// any number of processes on one host may share, or in memory.
//
//	a, err := actor.Open(ctx, sqlite.File("fleet.db"))
//	if err != nil {
//		return err
//	}
//	defer a.Close(ctx)
//
// # Connections
//
// An [Engine] has one connection that writes, a few that read beside it, and one
// for checkpoints. The file is in WAL mode, so reads never wait for a write, nor a
// write for reads. Write transactions begin with BEGIN IMMEDIATE: they wait for
// the file at their start, where waiting is possible, and never give up halfway
// because another connection committed in between. The wait ends with the
// caller's context or the busy timeout, and then with a typed error.
//
// Calls of [Engine.Exec] that meet share a transaction, and so one wait for the
// disk. Each still fails alone: if one of them does, the transaction is undone and
// they run one by one.
//
// [Engine.Begin] opens an interactive transaction on the connection that writes.
// Other writes wait until it ends.
//
// # Files
//
// The database, its log (-wal) and its shared memory (-shm) have the same
// permissions and group. A database that [Open] creates is private to its user,
// unless [WithFileMode] says otherwise.
//
// Each commit checks that the path still leads to the open file. After the file was
// moved, replaced or deleted, writes fail with [ErrMoved].
//
// The engine needs no other folder. Temporary data beyond 4 MiB, as of a large sort, goes
// to a file beside the database, or else to the system's temporary folder; [WithReadOnly]
// tries that first. The environment variable SQLITE_TMPDIR names a folder in place of both.
//
// Deleted rows leave space for new ones, so with a steady load the file stops growing. It
// does not shrink by itself, because that would cost every commit more pages. After a large
// deletion, run VACUUM with any SQLite program.
//
// On Linux, the workers of a fleet keep empty files in a folder .NAME-topics beside the database, by which a send wakes
// only the process that will handle it. The last one to stop removes the folder. Without it, every send wakes every
// process.
//
// # Another driver in the same process
//
// To use the file through database/sql too, take github.com/ncruces/go-sqlite3/driver:
//
//	db, err := driver.Open("file:fleet.db?_pragma=synchronous(full)&_pragma=fullfsync(on)" +
//		"&_timefmt=2006-01-02T15:04:05.000000000Z07:00")
//
// The pragmas make its commits as durable as those of [Full]. With _timefmt it writes a time
// in UTC as the statements of a commit do.
//
// Do not open it with github.com/mattn/go-sqlite3 or modernc.org/sqlite in the same
// process. They take POSIX locks, which a process loses when it closes any descriptor of
// the file, and writing without them corrupts the database. Other processes may use any
// driver.
//
// On Linux, with /proc mounted, the engine guards against this mistake. [Open] fails at
// once if such a driver holds a lock on the file. If the driver comes later, the engine
// closes no descriptor under its locks: they stay open, even after [Engine.Close], until
// the driver is done. Calls may fail meanwhile, with an error that names the cause. With
// [WithReadOnly], a driver that takes its first lock at the very moment of closing is
// missed. On macOS and the BSDs there is no guard. Windows needs none.
//
// # Extensions
//
// FTS5, R*Tree and Geopoly are built in. Other modules, functions and collations reach the
// engine's connections through AutoExtension of github.com/ncruces/go-sqlite3, called
// before [Open].
//
// # What an error means
//
// A context that ends during a transaction interrupts the running statement. The
// transaction is rolled back, and the error says that nothing was applied. COMMIT
// is never interrupted: once it has begun, the answer is what it did. Only an I/O error of
// COMMIT leaves the outcome unknown. A connection whose state is in doubt is closed and
// replaced.
//
// # Memory
//
// A connection may use up to 1 GiB (on 32-bit systems 32 MiB), which is enough for
// SQLite's JSON functions on states and commits of the store's default limits.
// It grows as needed and keeps what it has until [Engine.Close]. A statement that
// needs more, and an answer above [WithMaxResponse], fail with
// [engine.ErrTooLarge].
//
// # Checkpoints
//
// By default SQLite moves the log into the database inside the COMMIT that made the
// log long, so one commit in many pays for the others. Here a goroutine with its own
// connection does it, beside readers and the writer. Under a write load without
// pauses such a checkpoint always leaves a remainder, and the log would grow without
// bound. So beyond 16 MiB the goroutine holds the writer back for the short time that
// the remainder takes and running queries need to end, and the log starts over.
//
// The log thus stays below 64 MiB, unless a single transaction is larger, a query
// outlasts the writer's pause (0.1 s for a log of 16 MiB, more for a longer one, 1 s
// at most), or another program keeps a read transaction open.
//
// # Why github.com/ncruces/go-sqlite3
//
// It is SQLite itself, translated to Go: no cgo, so Quorate builds and
// cross-compiles with the Go tool alone. Its locks are compatible with those of SQLite
// in other processes. Its connections are used directly, without
// database/sql, which would put a pool between a transaction and its connection.
//
// That gives the engine interrupts, busy handlers and typed error codes. Speed did not decide: on batches,
// modernc.org/sqlite and mattn's driver are about as fast.
//
// # Times through database/sql
//
// With _timefmt, the driver scans only that format into a time.Time, and only from a column that is declared as DATETIME or
// the like. For max(at), CURRENT_TIMESTAMP or rows that were written without _timefmt, scan into
// sqlite3.TimeFormatAuto.Scanner(&t). "WHERE at=?" misses such rows until you rewrite their times.
//
// # Restoring a backup
//
// SQLite applies a leftover -wal file to whatever file has the database's name. [Open] refuses that for a fresh copy that
// [Engine.Backup] has built from the rows. It cannot tell with a copy of the pages, and "quorate check" may pass on the
// mixture.
//
// # macOS and Windows
//
// On macOS a plain sync leaves data in the drive's cache, so commits use F_FULLFSYNC. On Windows, a reader with
// [WithReadOnly] needs the right to write the -shm file while others use the database.
package sqlite
