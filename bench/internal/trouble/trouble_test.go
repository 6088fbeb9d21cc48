//go:build extra

package trouble

import (
	"errors"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
)

// A clock is wrong by an hour at most, half of the time, and then ahead and back.
func TestClockJumps(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		c := Clock{Every: time.Second, Seed: 7}
		var wrong int
		var ahead, back time.Duration
		for range 200 {
			off := time.Until(c.TimeOfDay())
			if off != 0 {
				wrong++
			}
			ahead, back = max(ahead, off), min(back, off)
			time.Sleep(time.Second)
		}
		if wrong < 50 || wrong > 150 || ahead < 30*time.Minute || ahead > time.Hour || back > -30*time.Minute || back < -time.Hour {
			t.Errorf("wrong %d times, up to %v and %v", wrong, ahead, back)
		}
		if off := time.Until(Clock{}.TimeOfDay()); off != 0 {
			t.Errorf("a right clock is wrong by %v", off)
		}
	})
}

// What is sent through a link that is cut arrives when it is whole again, unless the connection is
// closed before.
func TestCutLink(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var l Link
		near, far := net.Pipe()
		c := &linked{Conn: near, link: &l, gone: make(chan struct{})}
		got := make(chan time.Time)
		go func() {
			buf := make([]byte, 1)
			for {
				if _, err := far.Read(buf); err != nil {
					close(got)
					return
				}
				got <- time.Now()
			}
		}()
		began := time.Now()
		go l.Cut(t.Context(), time.Minute)
		synctest.Wait()
		go c.Write([]byte("a"))
		if d := (<-got).Sub(began); d != time.Minute {
			t.Errorf("arrived after %v", d)
		}
		go l.Cut(t.Context(), time.Minute)
		synctest.Wait()
		failed := make(chan error)
		go func() { _, err := c.Write([]byte("b")); failed <- err }()
		synctest.Wait()
		c.Close()
		if err := <-failed; !errors.Is(err, net.ErrClosed) {
			t.Errorf("writing to a closed connection: %v", err)
		}
		<-got
	})
}
