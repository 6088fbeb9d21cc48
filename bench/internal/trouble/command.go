package trouble

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// Settings are the flags that all chaos programs have.
type Settings struct {
	Duration time.Duration
	NodeRTT  time.Duration // between the nodes of rqlite
	Seed     uint64
	Progress Progress
}

// Rand returns a source of random choices. Each number gives another one, the same for a seed.
func (s *Settings) Rand(number int) *rand.Rand {
	return rand.New(rand.NewPCG(s.Seed, uint64(number)))
}

// Command parses the flags of a program, runs it and prints its report. It returns the exit
// status: 0 if nothing was violated, 1 if something was, and 2 if the run itself failed. fs has the
// flags that only this program has. An interrupt ends the context of run.
func Command(fs *flag.FlagSet, args []string, stdout, stderr io.Writer, run func(ctx context.Context, s Settings) (*Report, error)) int {
	s := Settings{Progress: Progress{Writer: stderr}}
	fs.SetOutput(stderr)
	fs.DurationVar(&s.Duration, "duration", time.Minute, "how long things fail")
	fs.DurationVar(&s.NodeRTT, "node-rtt", 0, "round-trip `time` between the real nodes of rqlite, such as 60ms")
	fs.Uint64Var(&s.Seed, "seed", 0, "seed of the random choices; 0 chooses one and prints it")
	fs.BoolVar(&s.Progress.Verbose, "v", false, "tell of each fault")
	if fs.Parse(args) != nil {
		return 2
	}
	if fs.NArg() > 0 {
		fs.Usage()
		return 2
	}
	if s.NodeRTT < 0 {
		fmt.Fprintf(stderr, "%s: -node-rtt cannot be negative\n", fs.Name())
		return 2
	}
	s.Seed = cmp.Or(s.Seed, rand.Uint64N(1e9)+1)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	fmt.Fprintf(stderr, "%s: %v, seed %d\n", fs.Name(), s.Duration, s.Seed)
	report, err := run(ctx, s)
	if err != nil {
		fmt.Fprintf(stderr, "%s: %v\n", fs.Name(), err)
		return 2
	}
	if !report.Write(stdout) {
		fmt.Fprintf(stdout, "again with: -seed %d\n", s.Seed)
		return 1
	}
	return 0
}

// Progress is where a run tells of itself while it goes on.
type Progress struct {
	io.Writer
	Verbose bool // tell of each fault
}

// Note tells of a fault.
func (p Progress) Note(format string, args ...any) {
	if p.Verbose {
		fmt.Fprintf(p, format+"\n", args...)
	}
}
