package sqlite

import (
	"encoding/binary"
	"os"

	"golang.org/x/sys/unix"

	"github.com/quorate/quorate/internal/base/topic"
)

// watch calls ring after each touch of the file at path or of one of its topics, until stop is called.
// For the file itself it calls broadcast first.
func watch(path string, topics []topic.Topic, ring, broadcast func()) (stop func(), err error) {
	fd, err := unix.InotifyInit1(unix.IN_CLOEXEC | unix.IN_NONBLOCK)
	if err != nil {
		return nil, err
	}
	events := os.NewFile(uintptr(fd), "inotify")
	file, err := unix.InotifyAddWatch(fd, path, unix.IN_ATTRIB)
	if err != nil {
		_ = events.Close()
		return nil, err
	}
	leave := watchTopics(fd, path, topics)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		var buf [4096]byte
		for {
			n, err := events.Read(buf[:])
			if err != nil {
				return
			}
			// An event begins with its watch, and those of files carry no name.
			for at := 0; at < n; at += unix.SizeofInotifyEvent {
				if int(binary.NativeEndian.Uint32(buf[at:])) == file {
					broadcast()
				}
			}
			ring()
		}
	}()
	return func() {
		_ = events.Close()
		<-ended
		leave()
	}, nil
}

// touch sets the file's times to now. Writing permission is enough for that.
func touch(path string) { _ = unix.UtimesNanoAt(unix.AT_FDCWD, path, nil, 0) }
