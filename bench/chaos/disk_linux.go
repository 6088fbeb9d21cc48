package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/quorate/quorate/internal/base/retry"
)

// smallDisk is a file system in memory that holds the data of one node. Its size can be cut
// to what is on it, so that it is full.
type smallDisk struct{ dir string }

const diskSize uint64 = 2 << 30

// mountDisk mounts one, which needs the rights of root.
func mountDisk(dir string) (*smallDisk, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	return &smallDisk{dir}, unix.Mount("none", dir, "tmpfs", 0, fmt.Sprintf("size=%d", diskSize))
}

func (d *smallDisk) resize(size uint64) error {
	return unix.Mount("none", d.dir, "tmpfs", unix.MS_REMOUNT, fmt.Sprintf("size=%d", size))
}

// fill leaves no room on the disk.
func (d *smallDisk) fill() error {
	for {
		var s unix.Statfs_t
		if err := unix.Statfs(d.dir, &s); err != nil {
			return err
		}
		// It fails if more has been written meanwhile.
		if err := d.resize((s.Blocks - s.Bfree) * uint64(s.Bsize)); err != unix.EINVAL {
			return err
		}
	}
}

// clear removes all that is on the disk, and makes room again.
func (d *smallDisk) clear() error {
	list, err := os.ReadDir(d.dir)
	if err != nil {
		return err
	}
	for _, e := range list {
		if err := os.RemoveAll(filepath.Join(d.dir, e.Name())); err != nil {
			return err
		}
	}
	return d.resize(diskSize)
}

func (d *smallDisk) unmount() error { return unix.Unmount(d.dir, unix.MNT_DETACH) }

// member is the first node's name in the cluster. Each time it is rebuilt it joins as a new one.
func (a *actual) member() string {
	if a.rebuilt == 0 {
		return "n1"
	}
	return fmt.Sprint("n1-", a.rebuilt)
}

// order asks the leader to do something with the first node.
func (a *actual) order(ctx context.Context, method, path string) error {
	leader, err := a.Leader(ctx)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, method, a.URLs()[leader]+path, strings.NewReader(`{"id":"`+a.member()+`"}`))
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(io.LimitReader(resp.Body, 200))
		return fmt.Errorf("%s %s: %s: %s", method, path, resp.Status, text)
	}
	return nil
}

// rebuild gives the first node, whose disk was full, an empty one and lets it join again, as
// an operator has to: it may lack rows that the others have.
func (a *actual) rebuild(ctx context.Context) error {
	if err := a.Kill(0); err != nil {
		return err
	}
	if err := a.order(ctx, http.MethodDelete, "/remove"); err != nil {
		return err
	}
	if err := a.disk.clear(); err != nil {
		return err
	}
	a.rebuilt++
	if err := a.Rejoin(ctx, 0, a.member()); err != nil {
		return err
	}
	// Until it has all rows, the others cannot do without one another.
	for {
		resp, err := http.Get(a.URLs()[0] + "/readyz?sync&timeout=5s")
		if err == nil {
			resp.Body.Close()
			if resp.StatusCode == http.StatusOK {
				return nil
			}
		}
		if retry.Sleep(ctx, 100*time.Millisecond); ctx.Err() != nil {
			return errors.Join(ctx.Err(), err)
		}
	}
}
