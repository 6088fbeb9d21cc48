package coordination

import (
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
)

func TestMarksTellCopiesOfAMachineApart(t *testing.T) {
	here, there := t.TempDir(), t.TempDir()
	leaveMark(here) // before the snapshot
	if err := os.CopyFS(there, os.DirFS(here)); err != nil {
		t.Fatal(err)
	}
	ours, theirs := leaveMark(here), leaveMark(there)
	if !hasMark(here, ours) || !hasMark(there, theirs) || hasMark(here, theirs) || hasMark(there, ours) || hasMark(here, "") {
		t.Errorf("the marks %s and %s are not each on their own machine", ours, theirs)
	}
}

func TestNoMarkIsWrittenIntoWhatElseIsThere(t *testing.T) {
	other := filepath.Join(t.TempDir(), "other")
	if err := os.WriteFile(other, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for name, put := range map[string]func(path string) error{
		"symbolic link": func(path string) error { return os.Symlink(other, path) },
		"hard link":     func(path string) error { return os.Link(other, path) },
		"pipe":          func(path string) error { return syscall.Mkfifo(path, 0o600) },
		"no folder":     func(path string) error { return os.Remove(filepath.Dir(path)) },
	} {
		folder := t.TempDir()
		if err := put(filepath.Join(folder, markFile+strconv.Itoa(os.Geteuid()))); err != nil {
			t.Fatal(err)
		}
		found := hasMark(folder, leaveMark(folder))
		if written, err := os.ReadFile(other); found || len(written) > 0 || err != nil {
			t.Errorf("%s: found %v, %d bytes written, %v", name, found, len(written), err)
		}
	}
}
