package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/client/rqlited"
)

// server is the program in which a peer has its database.
type server struct {
	variable string // names the program
	about    string
	unfair   string // to it, in these loads
	// prepare returns the arguments and the whole environment for a server in dir that listens at three ports
	// of the loopback address. The first is for callers.
	prepare func(dir string, ports []string) (args, env []string, err error)
}

// servers are by engine. Each is added by a file with a build tag, since its SDK takes minutes to compile.
var servers = make(map[string]server)

// missing returns the variable that has to name an engine's program, if that is not given.
func missing(engine string) (variable string) {
	if _, found := rqlited.Find(); engine == "rqlite" && !found {
		return rqlited.EnvBinary
	}
	if s, ok := servers[engine]; ok && os.Getenv(s.variable) == "" {
		return s.variable
	}
	return ""
}

// createDatabase returns an empty database, and a function that removes it.
func createDatabase(ctx context.Context, engine, url string, log io.Writer) (*database.Database, func() error, error) {
	if s, ok := servers[engine]; ok {
		return s.start(log)
	}
	if engine != "postgres" {
		url = ""
	}
	db, err := database.Create(ctx, database.Options{Engine: engine, URL: url})
	return db, db.Close, err
}

// start does not wait until the server is ready. Where holds its ports.
func (s server) start(log io.Writer) (db *database.Database, stop func() error, err error) {
	program, err := exec.LookPath(os.Getenv(s.variable))
	if err == nil {
		program, err = filepath.Abs(program)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", s.variable, err)
	}
	ports, err := freePorts(3)
	if err != nil {
		return nil, nil, err
	}
	dir, err := os.MkdirTemp("", "quorate-bench-")
	if err != nil {
		return nil, nil, err
	}
	args, env, err := s.prepare(dir, ports)
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = dir, append(env, "HOME="+dir), log
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return nil, nil, errors.Join(err, os.RemoveAll(dir))
	}
	db = &database.Database{About: s.about, Where: ports}
	if _, found := meter.FindProcess(cmd.Process.Pid); found {
		db.Server.Root = cmd.Process.Pid
	}
	return db, func() error {
		_, _ = cmd.Process.Kill(), cmd.Wait()
		return os.RemoveAll(dir)
	}, nil
}

func freePorts(n int) (ports []string, err error) {
	for range n {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer l.Close()
		ports = append(ports, fmt.Sprint(l.Addr().(*net.TCPAddr).Port))
	}
	return ports, nil
}
