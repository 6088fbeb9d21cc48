package harness

import (
	"log/slog"
	"strings"
	"sync"

	"github.com/quorate/quorate/actor/fleet"
)

// Logbook collects a fleet's log.
type Logbook struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *Logbook) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(line)
}

func (l *Logbook) Option() fleet.Option {
	return fleet.WithLogger(slog.New(slog.NewTextHandler(l, nil)))
}

// Lines returns those that have a text in them.
func (l *Logbook) Lines(text string) (found []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for line := range strings.Lines(l.text.String()) {
		if strings.Contains(line, text) {
			found = append(found, line)
		}
	}
	return found
}
