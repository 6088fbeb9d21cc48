package pgcluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// ErrNotInstalled says that PostgreSQL's server or PgBouncer was not found.
var ErrNotInstalled = errors.New("not installed")

// find looks for a program in $PGBIN, on the PATH, and where Debian puts it.
func find(name string) (string, error) {
	debian, _ := filepath.Glob("/usr/lib/postgresql/[1-9][0-9]/bin/" + name) // the pattern is valid
	slices.Reverse(debian)
	for _, place := range append([]string{filepath.Join(os.Getenv("PGBIN"), name), name, "/usr/sbin/" + name}, debian...) {
		if path, err := exec.LookPath(place); err == nil {
			return filepath.EvalSymlinks(path)
		}
	}
	return "", fmt.Errorf("%s is %w", name, ErrNotInstalled)
}

// Program returns the path of one of PostgreSQL's programs, such as pg_dump, of the installation whose
// servers are started. An older one may refuse such a server.
func Program(name string) (string, error) {
	initdb, err := find("initdb")
	if err != nil {
		return find(name)
	}
	return filepath.Join(filepath.Dir(initdb), name), nil
}

// folder is the temporary folder of one server.
type folder string

func newFolder(files map[string]string) (folder, error) {
	dir, err := os.MkdirTemp("", "quorate-pgcluster-")
	if err != nil {
		return "", err
	}
	f := folder(dir)
	err = handOver(dir)
	for name, text := range files {
		err = cmp.Or(err, f.write(name, text))
	}
	if err != nil {
		return "", errors.Join(err, f.remove())
	}
	return f, nil
}

func (f folder) path(name string) string { return filepath.Join(string(f), name) }

func (f folder) write(name, text string) error {
	if err := os.WriteFile(f.path(name), []byte(text), 0o600); err != nil {
		return err
	}
	return handOver(f.path(name))
}

func (f folder) remove() error { return os.RemoveAll(string(f)) }

func (f folder) log() string {
	text, _ := os.ReadFile(f.path("log")) // nothing was logged yet
	return string(text)
}

func (f folder) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir, cmd.SysProcAttr = string(f), attributes()
	// The programs of PostgreSQL 14 do not look for the password file in HOME.
	cmd.Env = []string{"LC_ALL=C", "HOME=" + string(f), "PGPASSFILE=" + f.path(".pgpass"), "PATH=" + os.Getenv("PATH")}
	return cmd
}

// run runs a program to its end.
func (f folder) run(ctx context.Context, program string, args ...string) error {
	if out, err := f.command(ctx, program, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", program, err, out)
	}
	return nil
}

// process is a running server.
type process struct {
	cmd  *exec.Cmd
	done chan struct{}
}

// serve starts a server and waits until it logs the text ready.
func (f folder) serve(ctx context.Context, ready, program string, args ...string) (*process, error) {
	log, err := os.Create(f.path("log"))
	if err != nil {
		return nil, err
	}
	defer log.Close()
	p := &process{cmd: f.command(context.Background(), program, args...), done: make(chan struct{})}
	p.cmd.Stdout, p.cmd.Stderr = log, log
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}
	go func() {
		defer close(p.done)
		_ = p.cmd.Wait() // it ends by a signal
	}()
	err = poll(ctx, func() (bool, error) {
		select {
		case <-p.done:
			return false, errors.New("it exited")
		default:
			return strings.Contains(f.log(), ready), nil
		}
	})
	if err != nil {
		p.stop()
		return nil, fmt.Errorf("start %s: %w: %s", program, err, f.log())
	}
	return p, nil
}

// stop ends the server without a clean shutdown. Unlike SIGKILL, SIGQUIT also ends PostgreSQL's
// backends and frees its shared memory.
func (p *process) stop() {
	if p.cmd.Process.Signal(syscall.SIGQUIT) != nil {
		_ = p.cmd.Process.Kill()
	}
	<-p.done
}

// onFreePort calls start with a free port, and with another one if that was taken in the meantime.
func onFreePort(start func(port string) error) (addr string, err error) {
	for tries := 1; ; tries++ {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return "", err
		}
		_ = l.Close()
		err = start(strconv.Itoa(l.Addr().(*net.TCPAddr).Port))
		if err == nil || tries == 5 || !strings.Contains(err.Error(), "already in use") {
			return l.Addr().String(), err
		}
	}
}

// poll waits for a condition, two minutes at most.
func poll(ctx context.Context, holds func() (bool, error)) error {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	for {
		if ok, err := holds(); ok || err != nil {
			return err
		}
		if !retry.Sleep(ctx, 20*time.Millisecond) {
			return ctx.Err()
		}
	}
}

// kill ends a server that has no child processes.
func (p *process) kill() {
	_ = p.cmd.Process.Kill() // it may have exited
	<-p.done
}
