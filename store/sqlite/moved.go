package sqlite

import (
	"errors"
	"io/fs"
	"os"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/vfs"
)

// ErrMoved means that the database file was moved, replaced or deleted while it was open. The error
// also matches [engine.ErrUnavailable]. Writes fail without effect until the original file is back
// at its path. To use a different file, open a new engine.
var ErrMoved = errors.New("the database file was moved, replaced or deleted")

// identify notes which file a connection has opened, and checks that it is the
// engine's.
func (c *conn) identify() error {
	f, err := c.db.FileControl("main", sqlite3.FCNTL_FILE_POINTER)
	if err != nil {
		return err
	}
	if f, ok := f.(vfs.File); ok {
		c.files = descriptorsOf(f)
	}
	for {
		if s, ok := f.(interface{ Stat() (fs.FileInfo, error) }); ok {
			info, err := s.Stat()
			if err != nil {
				return err
			}
			if c.e.info == nil {
				c.e.info = info
			}
			if !os.SameFile(info, c.e.info) {
				return ErrMoved
			}
			return nil
		}
		w, ok := f.(vfs.FileUnwrap)
		if !ok {
			return errors.New("the file system does not say which file it has opened")
		}
		f = w.Unwrap()
	}
}

// inPlace returns ErrMoved if the path does not lead to the open file any more. Each
// COMMIT asks it first, so one that is acknowledged began in the file that the path named.
func (e *Engine) inPlace() error {
	if e.memory {
		return nil
	}
	same, err := leadsTo(e.path, e.info)
	if errors.Is(err, fs.ErrNotExist) || err == nil && !same {
		return ErrMoved
	}
	return err
}
