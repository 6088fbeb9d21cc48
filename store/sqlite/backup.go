package sqlite

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/store/engine"
)

// backupPages is how many pages are copied between two looks at the context: 4 MiB.
const backupPages = 1024

// Backup writes a consistent snapshot of the database to a new file at path, which only its owner
// can read. The file is a complete database, and has been synced to disk when Backup returns nil.
// Until then it has a temporary name in the same directory, and it is removed if Backup fails.
// Reads and writes continue during a backup, but the write-ahead log grows because it cannot be
// restarted.
//
// The copy is rebuilt from the rows, so it contains no traces of deleted data. If your tables need
// a custom function or collation, Backup instead copies the file page by page, and logs a warning.
//
// Backup fails with [fs.ErrExist] if path exists. To replace a backup, write a new file and rename
// it. All errors match [engine.ErrNotApplied].
func (e *Engine) Backup(ctx context.Context, path string) error {
	const op = "backup"
	if err := e.usable(op, ctx); err != nil {
		return err
	}
	if _, err := os.Lstat(path); err == nil {
		return &engine.Error{Op: op, Outcome: engine.NotApplied, Err: fmt.Errorf("%s: %w", path, fs.ErrExist)}
	}
	// It is created with mode 0600.
	f, err := os.CreateTemp(filepath.Dir(path), filepath.Base(path)+".incomplete-*")
	if err != nil {
		return &engine.Error{Op: op, Outcome: engine.NotApplied, Err: err}
	}
	partial := f.Name()
	defer os.Remove(partial)
	err = f.Close()
	if err == nil {
		err = e.copyTo(ctx, partial)
	}
	if err == nil {
		err = finishCopy(partial)
	}
	if err == nil {
		err = publish(partial, path)
	}
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return ended(op, ctx)
	case e.closing.Load():
		return closed(op)
	}
	if p, ok := errors.AsType[*errPanic](err); ok {
		return panicked(op, engine.NotApplied, p.value)
	}
	return failure(op, -1, err)
}

// copyTo copies the database into the empty file at path.
func (e *Engine) copyTo(ctx context.Context, path string) (err error) {
	c, err := e.openConn(ctx, backupRole)
	if err != nil {
		return err
	}
	defer func() {
		if v := recover(); v != nil {
			err = &errPanic{v}
		}
		closeErr := c.close()
		if err == nil {
			err = closeErr
		}
	}()
	c.call.Context = ctx
	abs, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	uri := fileURI(abs, e.opts.vfs)
	err = c.patiently(func() error { return c.copyRows(uri) })
	if codeOf(err) == sqlite3.ERROR { // the schema names something that this connection lacks
		e.opts.logger.Warn("sqlite: the backup is a copy of the file's pages, so it may hold deleted and erased rows; "+
			"to remove those, VACUUM it with a program that has the application's functions and collations", "cause", err)
		if err = os.Truncate(path, 0); err == nil {
			err = c.copyPages(uri)
		}
	}
	if c.resting == nil || c.resting.still(e.target) {
		return err
	}
	// A writer has come, so what was read without locks may be torn.
	if err := os.Truncate(path, 0); err != nil {
		return err
	}
	return e.copyTo(ctx, path)
}

// copyRows builds the database anew in an empty file. That leaves out free pages, and the free room within pages.
func (c *conn) copyRows(uri string) error {
	s, _, err := c.db.Prepare("VACUUM INTO ?")
	if err != nil {
		return err
	}
	defer s.Close()
	if err := s.BindText(1, uri); err != nil {
		return err
	}
	return s.Exec()
}

// copyPages copies the pages as they are.
func (c *conn) copyPages(uri string) error {
	// An open transaction keeps all steps on one snapshot.
	err := c.patiently(func() error { return c.db.Exec("BEGIN; SELECT 1 FROM sqlite_schema") })
	if err != nil {
		return err
	}
	b, err := c.db.BackupInit("main", uri)
	if err != nil {
		return err
	}
	for done := false; !done && err == nil; {
		if err = c.call.Err(); err == nil {
			done, err = b.Step(backupPages)
		}
	}
	closeErr := b.Close()
	if err == nil {
		err = closeErr
	}
	return errors.Join(err, c.db.Exec("COMMIT"))
}

// finishCopy completes a copy's checksums, and brings it to disk, whatever the durability of the connection that wrote it.
// On macOS that is a full sync.
func finishCopy(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	return errors.Join(renewChecksums(f), f.Sync(), f.Close())
}

// publish gives a complete file its name, unless there is one with that name.
func publish(partial, path string) error {
	err := os.Link(partial, path)
	if err != nil && !errors.Is(err, fs.ErrExist) {
		// A file system without links.
		if _, serr := os.Lstat(path); errors.Is(serr, fs.ErrNotExist) {
			err = os.Rename(partial, path)
		}
	}
	if err != nil {
		return err
	}
	if dir, err := os.Open(filepath.Dir(path)); err == nil {
		_ = dir.Sync() // where folders can be synced
		_ = dir.Close()
	}
	return nil
}
