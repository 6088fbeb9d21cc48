package sqlite

import (
	"errors"
	"io/fs"
	"os"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/vfs"
)

// ErrMoved says that the path no longer leads to the open database file, because it was
// moved, replaced or deleted. It comes with [engine.ErrUnavailable]. Writes fail with it,
// and are not applied, until the file is back in its place. To use another file, open
// that.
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
