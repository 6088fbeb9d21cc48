package postgres

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// model is the application's pool, like whose connections the engine opens its own.
type model struct {
	config *pgxpool.Config
	log    *slog.Logger

	undone, shared sync.Once // for the warnings about the settings of AfterConnect
}

// warnOfIdleHooks reports the hooks around each use of a connection. They may set a tenant from the caller's
// context, which a request for many callers does not have.
func (m *model) warnOfIdleHooks() {
	var hooks []string
	if m.config.PrepareConn != nil {
		hooks = append(hooks, "PrepareConn")
	}
	//lint:ignore SA1019 Applications still set it, and must hear that it does not run.
	if m.config.BeforeAcquire != nil {
		hooks = append(hooks, "BeforeAcquire")
	}
	if m.config.AfterRelease != nil {
		hooks = append(hooks, "AfterRelease")
	}
	if hooks != nil {
		m.log.Warn("quorate: these hooks of the pool do not run on Quorate's connections, so a step's SQL lacks what they set", "hooks", strings.Join(hooks, ","),
			"cure", "call set_config in the step, and give postgres.Like a configuration without them")
	}
}

// logIn opens the driver's connection. With [Like] that goes through pgx, whose connection the hooks and the tracer take.
func (c *conn) logIn(ctx context.Context, cfg *pgconn.Config) (err error) {
	if c.server.pgx == nil {
		c.pg, err = pgconn.ConnectConfig(ctx, cfg)
		return err
	}
	login := *c.server.pgx
	login.Config = *cfg
	// These two run in afterConnect. Before that, the dialer would take a request to cancel for another login.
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
func (m *model) afterConnect(ctx context.Context, c *conn) (changed bool, _ error) {
	if m == nil {
		return false, nil
	}
	c.in.left.Store(c.maxAnswer)
	if validate := c.server.cfg.ValidateConnect; validate != nil {
		err := validate(ctx, c.pg)
		_, isSecondChoice := errors.AsType[*pgconn.NotPreferredError](err) // as the primary is with prefer-standby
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
	c.in.left.Store(maxHandshake)
	hasRunSQL := c.in.total.Load() != before
	return hasRunSQL, nil
}

// isReserved reports whether the engine relies on the value that the login has given to a setting.
func isReserved(setting string) bool {
	return setting == "lock_timeout" || setting == "client_min_messages" || exactValues[setting] != ""
}

// adopt makes a session fit for the engine after the application has changed it.
func (m *model) adopt(ctx context.Context, c *conn, pooled bool) error {
	c.session.isPristine = false // RESET ALL would wipe the settings that the server does not list
	if pooled {
		m.shared.Do(func() {
			m.log.Warn("quorate: AfterConnect runs SQL behind a pooler, where its settings do not reach Quorate's transactions",
				"cure", "put search_path, role and timeouts into the connection string, and use ALTER ROLE for other settings")
		})
		return nil
	}
	reserved := slices.DeleteFunc(slices.Clone(c.session.kept), func(name string) bool { return !isReserved(name) })
	if len(reserved) == 0 {
		return nil
	}
	m.undone.Do(func() {
		m.log.Warn("quorate: these settings of AfterConnect are undone on Quorate's connections", "settings", strings.Join(reserved, ","),
			"cure", "put lock_timeout into the connection string; the others cannot be changed")
	})
	c.session.kept = slices.DeleteFunc(c.session.kept, isReserved)
	_, err := c.pg.Exec(ctx, "RESET "+strings.Join(reserved, ";RESET ")).ReadAll()
	return err
}
