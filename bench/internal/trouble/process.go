package trouble

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// Process is this program, started again as a worker.
type Process struct {
	cmd  *exec.Cmd
	in   io.WriteCloser
	done chan struct{} // closed when it has ended and each line is told
}

// envJob names the environment variable that holds the job of a worker, as JSON.
const envJob = "QUORATE_CHAOS_JOB"

// Spawn starts a worker with a job: see [Serve]. tell gets each line of JSON that it writes, one
// after the other.
func Spawn[T any](job any, progress Progress, tell func(T)) (*Process, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	return SpawnProgram(self, job, progress, tell)
}

// SpawnProgram is [Spawn] for another build of this program.
func SpawnProgram[T any](program string, job any, progress Progress, tell func(T)) (*Process, error) {
	spec, err := json.Marshal(job)
	if err != nil {
		return nil, err
	}
	p := &Process{cmd: exec.Command(program), done: make(chan struct{})}
	p.cmd.Env = append(os.Environ(), envJob+"="+string(spec))
	p.cmd.Stderr = progress.Writer
	if p.in, err = p.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}
	go func() {
		defer close(p.done)
		lines := bufio.NewScanner(out)
		lines.Buffer(nil, math.MaxInt)
		for lines.Scan() {
			var line T
			if json.Unmarshal(lines.Bytes(), &line) == nil { // else it was killed in the middle of the line
				tell(line)
			}
		}
		_ = p.cmd.Wait()
	}()
	return p, nil
}

// Serve does nothing, unless [Spawn] has started this process: then it does the job, and exits.
// The context of work ends when the program that has started the worker wants that, or is gone.
func Serve[J any](work func(ctx context.Context, job J) error) {
	ServeRequests(func(ctx context.Context, job J, _ <-chan string) error { return work(ctx, job) })
}

// ServeRequests is [Serve] for a worker that receives what [Process.Request] sends.
func ServeRequests[J any](work func(ctx context.Context, job J, requests <-chan string) error) {
	spec := os.Getenv(envJob)
	if spec == "" {
		return
	}
	var job J
	err := json.Unmarshal([]byte(spec), &job)
	if err == nil {
		ctx, cancel := context.WithCancel(context.Background())
		requests := make(chan string)
		go func() {
			defer cancel()
			for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
				requests <- lines.Text()
			}
		}()
		if err = work(ctx, job, requests); ctx.Err() != nil {
			err = nil
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "worker:", err)
		os.Exit(2)
	}
	os.Exit(0)
}

// crashStatus tells a crash on purpose from a panic, whose status is 2.
const crashStatus = 42

// Crash ends this worker at once, without any cleanup. [Workers] starts another in its place.
func Crash() { os.Exit(crashStatus) }

// crashed reports whether the worker has ended by [Crash].
func (p *Process) crashed() bool { return p.Ended() && p.cmd.ProcessState.ExitCode() == crashStatus }

// Request sends a line to a worker that runs [ServeRequests].
func (p *Process) Request(line string) error {
	_, err := fmt.Fprintln(p.in, line)
	return err
}

// Done is closed when the worker has ended and all its lines were passed on.
func (p *Process) Done() <-chan struct{} { return p.done }

// Ended reports whether the worker has ended, whoever wanted that.
func (p *Process) Ended() bool {
	select {
	case <-p.done:
		return true
	default:
		return false
	}
}

// Kill ends the worker at once, and waits for that.
func (p *Process) Kill() {
	_ = p.cmd.Process.Kill()
	<-p.done
}

// End asks the worker to finish, and gives it half a minute for that. It reports whether it did.
func (p *Process) End() bool {
	_ = p.in.Close()
	select {
	case <-p.done:
		return p.cmd.ProcessState.Success() || p.crashed()
	case <-time.After(30 * time.Second):
		p.Kill()
		return false
	}
}

// Pause stops the worker for a while, as a busy host may. It makes haste when ctx ends.
func (p *Process) Pause(ctx context.Context, d time.Duration) error {
	if err := freeze(p.cmd.Process); err != nil {
		return fmt.Errorf("stop a process, which should run: %w", err)
	}
	retry.Sleep(ctx, d)
	if err := thaw(p.cmd.Process); err != nil {
		return fmt.Errorf("let a process go on: %w", err)
	}
	return nil
}
