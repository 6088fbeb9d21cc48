package pgcluster

import (
	"context"
	"fmt"
	"path/filepath"
)

// Logical is the flag for a server whose database is to be replicated by [Server.ReplicateTo].
const Logical = "--wal_level=logical"

// ReplicateTo does what a switchover by logical replication does. It gives the subscriber the
// tables of s if it has none, empties them, waits until a subscription has filled them, and ends that.
// The sequences of the subscriber stay as they are.
func (s *Server) ReplicateTo(ctx context.Context, subscriber *Server) error {
	const tables = "SELECT string_agg(tablename,',') FROM pg_tables WHERE schemaname='public'"
	have, err := subscriber.Query(ctx, tables)
	if err != nil {
		return err
	}
	if have != "" {
		_, err = subscriber.Query(ctx, "TRUNCATE "+have)
	} else if err = s.dir.run(ctx, filepath.Join(s.bin, "pg_dump"), "--schema-only", "--file=schema.sql", s.URL()); err == nil {
		err = s.dir.run(ctx, filepath.Join(s.bin, "psql"), "--set=ON_ERROR_STOP=1", "--file=schema.sql", subscriber.URL())
	}
	if err != nil {
		return err
	}
	if _, err := s.Query(ctx, "CREATE PUBLICATION everything FOR ALL TABLES"); err != nil {
		return err
	}
	if _, err := subscriber.Query(ctx, fmt.Sprintf("CREATE SUBSCRIPTION everything CONNECTION '%s' PUBLICATION everything", s.URL())); err != nil {
		return err
	}
	if err := subscriber.Await(ctx, "SELECT bool_and(srsubstate IN ('r','s')) FROM pg_subscription_rel"); err != nil {
		return err
	}
	if _, err := subscriber.Query(ctx, "DROP SUBSCRIPTION everything"); err != nil {
		return err
	}
	_, err = s.Query(ctx, "DROP PUBLICATION everything")
	return err
}

// ShareLogin gives s the password of another server, so that one URL works for both.
func (s *Server) ShareLogin(ctx context.Context, other *Server) error {
	_, err := s.Query(ctx, "ALTER ROLE quorate PASSWORD '"+other.password+"'")
	if err == nil {
		s.password = other.password
	}
	return err
}
