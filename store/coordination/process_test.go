package coordination

import (
	"context"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/childprocess"
)

// childOwn takes one of everything for an hour, and does nothing more.
func childOwn(path string) (string, error) {
	p, _, _, err := onFile(path)
	if err != nil {
		return "", err
	}
	ctx := context.Background()
	l, _ := p.Lock("job", LockOptions{Lease: time.Hour})
	if _, err := l.Acquire(ctx); err != nil {
		return "", err
	}
	for _, name := range []string{"read", "written"} {
		rw, _ := p.RWLock(name, RWLockOptions{Lease: time.Hour})
		if name == "read" {
			_, err = rw.AcquireRead(ctx)
		} else {
			_, err = rw.AcquireWrite(ctx)
		}
		if err != nil {
			return "", err
		}
	}
	e, _ := p.Election("leader", ElectionOptions{Lease: time.Hour})
	leads := make(chan struct{})
	go func() { _ = e.Lead(ctx, func(context.Context, Term) error { close(leads); select {} }) }()
	<-leads
	slots, _ := p.Slots("orders", 8, SlotsOptions{Lease: time.Hour})
	held := make(chan struct{})
	go func() { _ = slots.Run(ctx, func(context.Context, *Slot) { held <- struct{}{}; select {} }) }()
	for range 8 {
		<-held
	}
	return "ok", nil
}

// TestKilledProcessIsRecognisedAtOnceOnItsHost: nobody waits for the leases of a process that
// was killed, and nobody takes them while it lives.
func TestKilledProcessIsRecognisedAtOnceOnItsHost(t *testing.T) {
	if thisProcess() == "" {
		t.Skip("this system does not tell who has died: run this on Linux")
	}
	p, _, path := opened(t)
	c := childprocess.Spawn(t, "own")
	c.Send(path)
	if answer := c.Receive(); answer != "ok" {
		t.Fatal(answer)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	l, err := p.Lock("job", LockOptions{})
	must(err)
	brief, stop := context.WithTimeout(ctx, 300*time.Millisecond)
	defer stop()
	if _, err := l.Acquire(brief); err == nil {
		t.Fatal("taken from a process that lives")
	}
	must(c.Cmd.Process.Kill())
	_, err = l.Acquire(ctx)
	must(err)
	for _, name := range []string{"read", "written"} {
		rw, err := p.RWLock(name, RWLockOptions{})
		must(err)
		w, err := rw.AcquireWrite(ctx)
		must(err)
		if w.Poisoned() != (name == "written") {
			t.Errorf("%s: poisoned %v", name, w.Poisoned())
		}
	}
	e, err := p.Election("leader", ElectionOptions{RetryInterval: 100 * time.Millisecond})
	must(err)
	must(e.Lead(ctx, func(context.Context, Term) error { return nil }))
	slots, err := p.Slots("orders", 8, SlotsOptions{Interval: 100 * time.Millisecond})
	must(err)
	held := make(chan struct{}, 8)
	running, end := context.WithCancel(ctx)
	defer end()
	go func() {
		for range 8 {
			<-held
		}
		end()
	}()
	_ = slots.Run(running, func(ctx context.Context, _ *Slot) { held <- struct{}{}; <-ctx.Done() })
	if ctx.Err() != nil {
		t.Error("the slots were not taken over")
	}
}

func TestOnlyAProcessThatSurelyEndedIsDead(t *testing.T) {
	if runtime.GOOS != "linux" || thisProcess() == "" {
		t.Skip("this system does not tell who has died: run this on Linux")
	}
	host, rest, _ := strings.Cut(thisProcess(), ".")
	_, started, _ := strings.Cut(rest, ".")
	gone := exec.Command(os.Args[0], "-test.run=^$")
	if err := gone.Run(); err != nil {
		t.Fatal(err)
	}
	own := strconv.Itoa(os.Getpid())
	twin := hostOf("A@" + thisProcess()) // restored from the same snapshot
	for identity, want := range map[string]bool{
		thisProcess():           false,
		host + "." + own + ".1": true, // the number was used again
		host + "." + strconv.Itoa(gone.Process.Pid) + "." + started:              true,
		twin + "-0123456789ab." + strconv.Itoa(gone.Process.Pid) + "." + started: false,
		twin + "-0123456789ab." + own + ".1":                                     false,
		twin + "." + own + ".1":                                                  false, // an earlier release, which may be here or there
		"0123456789abcdef." + own + ".1":                                         false, // on another host
		"":                                                                       false, ".": false, "..": false, host: false, host + "..": false, host + ".-1.1": false, host + ".x.1": false,
	} {
		if got := dead("A@" + identity); got != want {
			t.Errorf("%q: dead %v, want %v", identity, got, want)
		}
	}
	if dead("") || dead("ABC") {
		t.Error("a token without a process is dead")
	}
}
