// Package pgcluster starts real PostgreSQL servers, standbys and PgBouncer on loopback, for tests
// and chaos runs. The links between them pass through a [Proxy], so they can be cut.
package pgcluster

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
)

// Server is a PostgreSQL server with its data in a temporary folder.
type Server struct {
	// Addr is its host and port.
	Addr string
	// Replication is a standby's link to its primary; nil if the server began as a primary.
	Replication *Proxy

	bin      string
	password string
	flags    []string
	dir      folder
	process  *process
}

// Mode says whether commits wait for a standby.
type Mode string

// The modes, named as in pg_stat_replication.
const (
	Synchronous  Mode = "sync"
	Asynchronous Mode = "async"
)

// settings make a small server that starts and reconnects quickly. Without fsync its data still
// survives a crash of the process.
var settings = []string{
	"--listen_addresses=127.0.0.1", "--unix_socket_directories=", "--max_connections=200", "--shared_buffers=32MB",
	"--fsync=off", "--wal_keep_size=512MB", "--wal_retrieve_retry_interval=100ms",
}

// Start starts an empty primary. Flags such as "--max_connections=10" override its settings.
func Start(ctx context.Context, flags ...string) (*Server, error) {
	initdb, err := find("initdb")
	if err != nil {
		return nil, err
	}
	s := &Server{bin: filepath.Dir(initdb), password: rand.Text(), flags: flags}
	err = s.start(ctx, "initdb", "--username=quorate", "--pwfile=password", "--auth=scram-sha-256", "--encoding=UTF8", "--wal-segsize=1")
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// start makes the data folder with one of PostgreSQL's programs, and starts the server on it.
func (s *Server) start(ctx context.Context, program string, args ...string) (err error) {
	if s.dir, err = newFolder(map[string]string{"password": s.password, ".pgpass": "*:*:*:*:" + s.password}); err != nil {
		return err
	}
	if err := s.dir.run(ctx, filepath.Join(s.bin, program), append(args, "--pgdata=data", "--no-sync")...); err != nil {
		return err
	}
	return s.Serve(ctx)
}

// Serve starts the server on its data folder, for example after [Server.Crash]. The server gets a new address each
// time, because another socket may have taken its port in the meantime.
func (s *Server) Serve(ctx context.Context) (err error) {
	s.Addr, err = onFreePort(func(port string) (err error) {
		s.process, err = s.dir.serve(ctx, "ready to accept", filepath.Join(s.bin, "postgres"), slices.Concat([]string{"-D", "data", "-p", port}, settings, s.flags)...)
		return err
	})
	return err
}

// StartStandby starts a standby of s and waits until it streams. A synchronous one takes the place
// of any earlier one in synchronous_standby_names.
func (s *Server) StartStandby(ctx context.Context, mode Mode) (_ *Server, err error) {
	link, err := StartProxy(s.Addr)
	if err != nil {
		return nil, err
	}
	standby := &Server{Replication: link, bin: s.bin, password: s.password}
	defer func() {
		if err != nil {
			err = errors.Join(err, standby.Close())
		}
	}()
	name := "standby_" + strings.ToLower(rand.Text())
	source := "postgres://quorate@" + link.Addr + "/postgres?application_name=" + name
	if err := standby.start(ctx, "pg_basebackup", "--dbname="+source, "--no-password", "--write-recovery-conf", "--checkpoint=fast", "--no-manifest"); err != nil {
		return nil, err
	}
	// The copy has the primary's setting, and would wait for the primary's standby once promoted.
	if err := standby.Set(ctx, "synchronous_standby_names", ""); err != nil {
		return nil, err
	}
	if mode == Synchronous {
		if err := s.Set(ctx, "synchronous_standby_names", name); err != nil {
			return nil, err
		}
	}
	const streams = "SELECT state='streaming' AND sync_state='%s' FROM pg_stat_replication WHERE application_name='%s'"
	if err := s.Await(ctx, fmt.Sprintf(streams, mode, name)); err != nil {
		return nil, err
	}
	return standby, nil
}

// StartCopy starts a primary from a backup of s, on the same timeline.
func (s *Server) StartCopy(ctx context.Context) (*Server, error) {
	restored := &Server{bin: s.bin, password: s.password}
	err := restored.start(ctx, "pg_basebackup", "--dbname=postgres://quorate@"+s.Addr+"/postgres", "--no-password", "--checkpoint=fast", "--no-manifest")
	if err != nil {
		return nil, errors.Join(err, restored.Close())
	}
	return restored, nil
}

// URL returns the superuser's connection string, with the standbys as further hosts. It has a
// query, so parameters can be appended with "&".
func (s *Server) URL(standbys ...*Server) string {
	hosts := s.Addr
	for _, standby := range standbys {
		hosts += "," + standby.Addr
	}
	return s.URLAt(hosts)
}

// URLAt is like URL for another address, such as that of a proxy.
func (s *Server) URLAt(addr string) string {
	return "postgres://quorate:" + s.password + "@" + addr + "/postgres?sslmode=disable"
}

// Query runs SQL as the superuser. It returns the first value of the last statement's result, or
// "" if that has no rows.
func (s *Server) Query(ctx context.Context, sql string) (string, error) {
	pg, err := pgconn.Connect(ctx, s.URL())
	if err != nil {
		return "", err
	}
	defer pg.Close(ctx)
	results, err := pg.Exec(ctx, sql).ReadAll()
	if err != nil {
		return "", fmt.Errorf("%s: %w", sql, err)
	}
	if n := len(results); n > 0 && len(results[n-1].Rows) > 0 {
		return string(results[n-1].Rows[0][0]), nil
	}
	return "", nil
}

// Await waits until a query yields true.
func (s *Server) Await(ctx context.Context, sql string) error {
	err := poll(ctx, func() (bool, error) {
		v, err := s.Query(ctx, sql)
		return v == "t", err
	})
	if err != nil {
		return fmt.Errorf("wait for %s: %w", sql, err)
	}
	return nil
}

// Set changes a setting of the whole server, and waits until new sessions have it.
func (s *Server) Set(ctx context.Context, name, value string) error {
	for _, sql := range []string{"ALTER SYSTEM SET " + name + "='" + value + "'", "SELECT pg_reload_conf()"} {
		if _, err := s.Query(ctx, sql); err != nil {
			return err
		}
	}
	return s.Await(ctx, "SELECT current_setting('"+name+"')='"+value+"'")
}

// CatchUp waits until the standby has replayed all that the primary has committed.
func (s *Server) CatchUp(ctx context.Context, primary *Server) error {
	lsn, err := primary.Query(ctx, "SELECT pg_current_wal_flush_lsn()")
	if err != nil {
		return err
	}
	return s.Await(ctx, "SELECT pg_last_wal_replay_lsn()>='"+lsn+"'")
}

// Promote makes a standby a primary.
func (s *Server) Promote(ctx context.Context) error {
	if _, err := s.Query(ctx, "SELECT pg_promote(false)"); err != nil {
		return err
	}
	return s.Await(ctx, "SELECT NOT pg_is_in_recovery()")
}

// Crash stops the server at once: it sends nothing more to its standbys.
func (s *Server) Crash() { s.process.stop() }

// Close stops the server and removes its data. Closing twice is no error.
func (s *Server) Close() error {
	if s.process != nil {
		s.process.stop()
	}
	if s.Replication != nil {
		_ = s.Replication.Close()
	}
	return s.dir.remove()
}
