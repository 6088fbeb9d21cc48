package sqlite

import (
	"os"
	"testing"
)

func TestReadOnlyThroughALinkSeesTheLog(t *testing.T) {
	path, link := tempDB(t), tempDB(t)
	if err := os.Symlink(path, link); err != nil {
		t.Skip(err)
	}
	if err := openKV(t, path).Close(); err != nil {
		t.Fatal(err)
	}
	early := open(t, link, WithReadOnly())
	exec(t, open(t, path), put("a", 1))
	for _, e := range []*Engine{early, open(t, link, WithReadOnly())} {
		if n := number(t, e, "SELECT count(*) FROM kv"); n != 1 {
			t.Errorf("%d rows, want 1", n)
		}
	}
}
