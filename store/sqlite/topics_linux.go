package sqlite

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/quorate/quorate/internal/base/topic"
)

// Each topic that somebody listens to is an empty file in a folder beside the database. Nothing depends
// on the folder: a sender that cannot touch a file broadcasts, and a listener that cannot watch one is
// woken by the pacer's broadcasts.

func topicsFolder(database string) string {
	folder, name := filepath.Split(database)
	return folder + "." + name + "-topics" // hidden, so that a pattern for the database's files misses it
}

// touchTopics reports whether it has touched the files of all topics.
func touchTopics(database string, topics []topic.Topic) bool {
	folder := topicsFolder(database)
	for _, t := range topics {
		if unix.UtimesNanoAt(unix.AT_FDCWD, folder+"/"+t.String(), nil, unix.AT_SYMLINK_NOFOLLOW) != nil {
			return false
		}
	}
	return true
}

// watchTopics adds the files of topics to an inotify instance. The last listener to leave removes the folder.
func watchTopics(inotify int, database string, topics []topic.Topic) (leave func()) {
	info, err := os.Stat(database)
	if err != nil || len(topics) == 0 {
		return func() {}
	}
	mode := info.Mode().Perm()
	folder, err := enterFolder(topicsFolder(database), mode)
	for tries := 0; errors.Is(err, fs.ErrNotExist) && tries < 20; tries++ {
		time.Sleep(5 * time.Millisecond)
		folder, err = enterFolder(topicsFolder(database), mode)
	}
	if err != nil {
		return func() {}
	}
	dir := int(folder.Fd())
	for _, t := range topics {
		if fd, err := unix.Openat(dir, t.String(), unix.O_CREAT|unix.O_EXCL|unix.O_CLOEXEC, 0o600); err == nil {
			_ = unix.Fchmod(fd, uint32(mode))
			_ = unix.Close(fd)
		}
		_, _ = unix.InotifyAddWatch(inotify, folder.Name()+"/"+t.String(), unix.IN_ATTRIB|unix.IN_DONT_FOLLOW)
	}
	return func() {
		defer folder.Close()
		if unix.Flock(dir, unix.LOCK_EX|unix.LOCK_NB) != nil {
			return
		}
		names, _ := folder.Readdirnames(0)
		for _, name := range names {
			if strings.HasPrefix(name, topic.Channel) {
				_ = unix.Unlinkat(dir, name, 0)
			}
		}
		_ = unix.Rmdir(folder.Name())
	}
}

// enterFolder creates a folder for files of a mode, unless it exists, and takes a shared lock on it. The
// error is [fs.ErrNotExist] if another listener is removing it.
func enterFolder(path string, mode fs.FileMode) (*os.File, error) {
	err := os.Mkdir(path, 0o700)
	created := err == nil
	if !created && !errors.Is(err, fs.ErrExist) {
		return nil, err
	}
	folder, err := os.OpenFile(path, os.O_RDONLY|unix.O_DIRECTORY|unix.O_NOFOLLOW, 0)
	if err != nil {
		return nil, err
	}
	if created {
		_ = folder.Chmod(mode | mode&0o444>>2)
	}
	var stat unix.Stat_t
	if fd := int(folder.Fd()); unix.Flock(fd, unix.LOCK_SH|unix.LOCK_NB) != nil || unix.Fstat(fd, &stat) != nil || stat.Nlink == 0 {
		_ = folder.Close()
		return nil, fs.ErrNotExist
	}
	return folder, nil
}
