package sqlite

import (
	"testing"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/vfs"
)

// pathRecorder is a file system that notes which path SQLite asks for.
type pathRecorder struct {
	vfs.VFS
	path string
}

func (v *pathRecorder) FullPathname(path string) (string, error) {
	v.path = path
	return "", sqlite3.CANTOPEN
}

func TestFileSystemGetsThePathAsItIs(t *testing.T) {
	var v pathRecorder
	vfs.Register("quorate-paths", &v)
	defer vfs.Unregister("quorate-paths")
	for _, path := range []string{
		`C:\data\fleet.db`, `c:/data/fleet.db`, `C:\Users\Zoë Ng\100%\#1 & a+b.db`, `\\?\C:\data\fleet.db`,
		`\\server\share\fleet.db`, `\\localhost\c$\fleet.db`, `//localhost/share/fleet.db`, `\\?\UNC\server\share\fleet.db`,
		`fleet.db`, `..\data\fleet.db`, `C:fleet.db`, `\data\fleet.db`,
		"/data/fleet.db", "/a?mode=memory&b=%41;\n\xff.db",
	} {
		v.path = ""
		if _, err := sqlite3.Open(fileURI(path, "quorate-paths")); err == nil || v.path != path {
			t.Errorf("%q arrives as %q: %v", path, v.path, err)
		}
	}
}
