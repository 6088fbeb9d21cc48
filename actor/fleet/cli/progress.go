package cli

import (
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/report/words"
)

// progressAfter is how long a command may be silent.
const progressAfter = 2 * time.Second

// progress is a line on a terminal that says what a slow command is doing. A nil progress shows nothing.
type progress struct {
	terminal io.Writer

	mu    sync.Mutex
	timer *time.Timer // nil while hidden
	text  string
	since time.Time
	drawn bool
}

// newProgress returns nil unless w is a terminal that can redraw a line.
func newProgress(w io.Writer) *progress {
	if !isTerminal(w) || os.Getenv("TERM") == "dumb" {
		return nil
	}
	return &progress{terminal: w}
}

// show sets the text, which appears after progressAfter and stays until other output follows.
func (p *progress) show(format string, args ...any) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.text = fmt.Sprintf(format, args...)
	if p.timer == nil {
		p.since, p.timer = time.Now(), time.AfterFunc(progressAfter, p.draw)
	}
}

func (p *progress) draw() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.timer != nil {
		fmt.Fprintf(p.terminal, "\r%s … %s\x1b[K", p.text, words.Short(time.Since(p.since)))
		p.drawn = true
		p.timer.Reset(time.Second)
	}
}

func (p *progress) hide() {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.timer != nil {
		p.timer.Stop()
	}
	if p.drawn {
		fmt.Fprint(p.terminal, "\r\x1b[K")
	}
	p.timer, p.drawn = nil, false
}

// afterProgress is an output that erases the progress line before it writes.
type afterProgress struct {
	progress *progress
	to       io.Writer
}

func (w afterProgress) Write(text []byte) (int, error) {
	w.progress.hide()
	return w.to.Write(text)
}
