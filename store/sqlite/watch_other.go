//go:build !linux

package sqlite

import (
	"errors"
	"os"
	"time"

	"github.com/quorate/quorate/internal/base/topic"
)

// watch is not available: listeners look at the file instead.
func watch(string, []topic.Topic, func(), func()) (stop func(), err error) {
	return nil, errors.ErrUnsupported
}

// touchTopics is not available: every notification is a broadcast.
func touchTopics(string, []topic.Topic) bool { return false }

// touch sets the file's times to now.
func touch(path string) {
	now := time.Now()
	_ = os.Chtimes(path, now, now)
}
