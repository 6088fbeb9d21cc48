package postgres

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// appPool represents the application's pool that was passed to [Like]. The engine opens its own connections with the
// same configuration.
type appPool struct {
	config *pgxpool.Config
	log    *slog.Logger

	resetWarning, poolerWarning sync.Once // for the warnings about the settings of AfterConnect
}

// errHookSkipped is the error for the application's SQL if [appPool.preparesEachUse] is true.
var errHookSkipped = errors.New("the pool's PrepareConn or BeforeAcquire does not run on Quorate's connections, so this SQL would lack what it sets: " +
	"give postgres.Like a copy of the configuration without that hook, and call set_config in the transaction")

// changesOwnTable matches the statements that a fleet itself adds to a commit as if they were the application's SQL,
// for example to restart a run. They change only Quorate's tables, which no hook concerns.
var changesOwnTable = regexp.MustCompile(`^(DELETE FROM|UPDATE) (quorate_\w+ |trace WHERE execution_id=)`)

// preparesEachUse reports whether the pool runs a hook before each use of a connection. Such a hook may set a tenant
// from the caller's context, which is not available to a commit. m may be nil.
func (m *appPool) preparesEachUse() bool {
	//lint:ignore SA1019 Applications still set BeforeAcquire.
	return m != nil && (m.config.PrepareConn != nil || m.config.BeforeAcquire != nil)
}

// logIn opens the driver's connection. With [Like] it connects through pgx, because the hooks and the tracer take a
// *pgx.Conn.
func (c *conn) logIn(ctx context.Context, cfg *pgconn.Config) (err error) {
	if c.server.pgx == nil {
		c.pg, err = pgconn.ConnectConfig(ctx, cfg)
		return err
	}
	login := *c.server.pgx
	login.Config = *cfg
	// afterConnect runs these two hooks. If they ran during the login, the dialer would mistake a cancel request for
	// another login.
	login.ValidateConnect, login.AfterConnect = nil, nil
	if theirs := c.server.cfg.OnNotice; theirs != nil {
		login.OnNotice = func(pg *pgconn.PgConn, n *pgconn.Notice) {
			c.notice(pg, n)
			theirs(pg, n)
		}
	}
	c.pgx, err = pgx.ConnectConfig(ctx, &login)
	if err != nil {
		return err
	}
	c.pg = c.pgx.PgConn()
	return nil
}

// afterConnect runs the hooks that follow a login, in pgx's order, and reports whether they may have changed the
// session. m may be nil.
func (m *appPool) afterConnect(ctx context.Context, c *conn) (changed bool, _ error) {
	if m == nil {
		return false, nil
	}
	c.in.remaining.Store(c.maxResponse)
	if validate := c.server.cfg.ValidateConnect; validate != nil {
		err := validate(ctx, c.pg)
		_, isSecondChoice := errors.AsType[*pgconn.NotPreferredError](err) // the primary is such a choice under prefer-standby
		if err != nil && !isSecondChoice {
			return false, fmt.Errorf("ValidateConnect: %w", err)
		}
	}
	before := c.in.total.Load()
	if prepare := c.server.cfg.AfterConnect; prepare != nil {
		if err := prepare(ctx, c.pg); err != nil {
			return false, fmt.Errorf("AfterConnect: %w", err)
		}
	}
	if m.config.AfterConnect != nil {
		if err := m.config.AfterConnect(ctx, c.pgx); err != nil {
			return false, fmt.Errorf("AfterConnect: %w", err)
		}
	}
	c.beforeClose = m.config.BeforeClose
	if c.pg.IsBusy() || c.pg.TxStatus() != 'I' {
		return false, unsuitable("AfterConnect has left a transaction or a query open")
	}
	c.in.remaining.Store(maxHandshake)
	hasRunSQL := c.in.total.Load() != before
	return hasRunSQL, nil
}

// isReserved reports whether the engine relies on the value that the login has given to a setting.
func isReserved(setting string) bool {
	return setting == "lock_timeout" || setting == "client_min_messages" || exactValues[setting] != ""
}

// adopt makes a session usable for the engine after the application's hooks have run SQL on it. It resets the reserved
// settings that they have changed. Behind a pooler, it only logs a warning.
func (m *appPool) adopt(ctx context.Context, c *conn, pooled bool) error {
	c.session.isPristine = false // RESET ALL would clear the hooks' custom settings
	if pooled {
		m.poolerWarning.Do(func() {
			m.log.Warn("quorate: AfterConnect runs SQL behind a pooler, where its settings do not reach Quorate's transactions",
				"cure", "put search_path, role and timeouts into the connection string, and use ALTER ROLE for other settings")
		})
		return nil
	}
	reserved := slices.DeleteFunc(slices.Clone(c.session.kept), func(name string) bool { return !isReserved(name) })
	if len(reserved) == 0 {
		return nil
	}
	m.resetWarning.Do(func() {
		m.log.Warn("quorate: these settings of AfterConnect are undone on Quorate's connections", "settings", strings.Join(reserved, ","),
			"cure", "put lock_timeout into the connection string; the others cannot be changed")
	})
	c.session.kept = slices.DeleteFunc(c.session.kept, isReserved)
	_, err := c.pg.Exec(ctx, "RESET "+strings.Join(reserved, ";RESET ")).ReadAll()
	return err
}
