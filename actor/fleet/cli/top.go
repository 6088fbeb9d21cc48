package cli

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"golang.org/x/term"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// topInterval is the pause between two looks.
const topInterval = 2 * time.Second

// top shows the status again and again, until somebody presses q.
func top(c *call) error {
	out, ok := c.stdout.(*os.File)
	if !ok || c.json || !term.IsTerminal(int(out.Fd())) {
		return status(c)
	}
	c.progress.hide()
	ctx, stop := context.WithCancel(c)
	defer stop()
	s := &screen{out: out, dumb: os.Getenv("TERM") == "dumb" || os.Getenv("TERM") == ""}
	if in, ok := c.in.(*os.File); ok && term.IsTerminal(int(in.Fd())) {
		before, err := term.MakeRaw(int(in.Fd()))
		if err != nil {
			return err
		}
		defer func() { _ = term.Restore(int(in.Fd()), before) }()
		go untilQuit(in, stop) // a read of a terminal cannot be ended, so it lasts as long as the program
	}
	if !s.dumb {
		fmt.Fprint(out, "\x1b[?1049h\x1b[?25l") // its second screen, without a cursor
		defer fmt.Fprint(out, "\x1b[?25h\x1b[?1049l")
	}
	var last, shown look
	var exact joblist.ExactCounts
	for next := time.NewTicker(topInterval); ; {
		now, err := c.look(ctx, &exact)
		switch {
		case ctx.Err() != nil:
			return nil
		case err == nil:
			last, shown = shown, now
		}
		s.draw(func(w io.Writer) { printTop(w, c.self, last, shown, err) })
		select {
		case <-next.C:
		case <-ctx.Done():
			return nil
		}
	}
}

// untilQuit calls stop when somebody presses q or Ctrl-C, which is a key like others while the
// terminal hands over each one at once.
func untilQuit(in io.Reader, stop func()) {
	keys := make([]byte, 16)
	for {
		n, err := in.Read(keys)
		if err != nil || bytes.ContainsAny(keys[:n], "qQ\x03\x04") {
			stop()
			return
		}
	}
}

// look is what one look at the database has found.
type look struct {
	at   time.Time
	all  []fleet.Status
	sent int64 // events that were ever accepted

	jobs    counted
	resting store.Count
	queues  fleet.StoreQueues
}

func (c *call) look(ctx context.Context, exact *joblist.ExactCounts) (l look, err error) {
	ctx, cancel := context.WithTimeout(ctx, 5*topInterval)
	defer cancel()
	if l.all, err = c.Status(ctx); err != nil {
		return l, err
	}
	if l.resting, err = oncall.CountResting(ctx, c.Fleet); err != nil {
		return l, err
	}
	if l.queues, err = hidden.Of(c.Fleet).StoreQueues(ctx, l.all); err != nil {
		return l, err
	}
	inbox := tables.Inbox{Store: c.Store().Sync()}
	if l.sent, err = inbox.Accepted(ctx); err != nil {
		return l, err
	}
	l.at = time.Now()
	if l.jobs, err = countJobs(ctx, c.Fleet, exact); err != nil {
		return l, err
	}
	err = l.jobs.countRest(ctx, c.Fleet, l.all)
	return l, err
}

// waiting returns how many events wait, if the counts tell.
func (l *look) waiting() (n int, known bool) {
	for i := range l.all {
		s := &l.all[i]
		for _, count := range [...]store.Count{s.Due, s.Retrying, s.Delayed, s.Parked} {
			if count.More {
				return 0, false
			}
			n += count.N
		}
	}
	return n, true
}

func printTop(w io.Writer, self string, last, now look, err error) {
	if now.at.IsZero() {
		fmt.Fprintln(w, "The database is unreachable:", line(err.Error(), 200))
		return
	}
	sent, handled := "-", "-"
	if !last.at.IsZero() {
		seconds := now.at.Sub(last.at).Seconds()
		rate := func(events int64) string { return fmt.Sprintf("%.0f/s", max(0, float64(events)/seconds)) }
		sent = rate(now.sent - last.sent)
		before, known := last.waiting()
		if after, still := now.waiting(); known && still {
			handled = rate(now.sent - last.sent - int64(after-before))
		}
	}
	fmt.Fprintf(w, "%s   events sent %s, handled %s   q quits\n", now.at.Format("15:04:05"), sent, handled)
	if err != nil {
		fmt.Fprintln(w, "The database is unreachable, so this is old:", line(err.Error(), 200))
	}
	fmt.Fprintln(w)
	printStatus(w, self, now.all, now.jobs, now.resting, time.Minute)
	printStoreQueues(w, self, oncall.StoreQueues(now.queues, time.Minute))
}

// screen is a terminal on which each picture takes the place of the one before.
type screen struct {
	out  *os.File
	dumb bool // it knows no control sequences, so pictures follow each other
}

func (s *screen) draw(picture func(io.Writer)) {
	var text bytes.Buffer
	picture(visible{&text})
	lines := strings.Split(strings.TrimRight(text.String(), "\n"), "\n")
	if s.dumb {
		fmt.Fprint(s.out, strings.Join(lines, "\r\n"), "\r\n\r\n")
		return
	}
	width, height, err := term.GetSize(int(s.out.Fd()))
	if err != nil || width <= 0 || height <= 0 {
		width, height = 80, 24
	}
	lines = lines[:min(len(lines), height)]
	for i, l := range lines {
		lines[i] = line(l, width) + "\x1b[K" // erases the rest of the line
	}
	fmt.Fprint(s.out, "\x1b[H", strings.Join(lines, "\r\n"), "\x1b[J") // and what is below
}
