// Package changes follows the records of a definition, for Records.Watch and Records.Cache in package actor.
//
// # Changes
//
// The triggers of [declared.Watch] keep a row in quorate_changes for each record that has changed lately. It has no data:
// a read joins it with executions, and a row without an execution is a deletion. Each change gives the row a new seq.
//
// On SQLite and rqlite, seq counts the definition's changes. On PostgreSQL a counter would be drawn in another order than
// that of the commits, so seq is the id of the writer's transaction. A position there also lists the transactions below
// its seq that were still running, and each read looks for their rows again. No writer and no watcher waits for them.
//
// A watcher first takes a position, then lists the records by id, and then reads the changes since that position. Once a
// read has returned all changes that its snapshot has, the watcher has the records of that snapshot.
//
// # Marks
//
// A database that is restored, or replaced by a standby that lags, forgets changes that a watcher has seen, and gives
// their numbers to others. So after each read that has found something, and before anything of it is delivered, the
// process counts a write in its row of quorate_marks. A position names that row and that count. A database that has the
// count also has everything that was read before it.
//
// The write must not go to a database that was restored since the read. On PostgreSQL it checks the server's start time.
// On SQLite and rqlite it can only check that the counter has not gone back, which new writes may have made up for.
//
// A cache therefore writes its mark first there, with the counter's value in high. It may use the changes above high, but
// its position stays below them. It reads them again after its next mark, and has lost its position if any is missing.
// On rqlite the mark also takes the place of the entry that proves a read.
//
// A dump of PostgreSQL keeps the marks, but the ids in it are those of another server's transactions. The definition's row
// in quorate_watched shows that, because its column tx no longer equals its xmin.
//
// # Trimming
//
// A mark's token tells when it was begun, and low tells which changes had been made by then. Watchers begin a new mark
// every hour, and [Trim] adds marks of its own, so that it needs no watcher. Once a mark is a week old, the changes below
// its low are deleted, and quorate_watched.trimmed records that. If those are all changes, a row with the empty id takes
// their place, so the counter never goes back. A mark is deleted once high, which is at least the seq of its last position, is lost.
package changes
