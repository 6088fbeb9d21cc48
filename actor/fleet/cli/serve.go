package cli

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"time"

	"github.com/quorate/quorate/actor/fleet/health"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/actor/fleet/monitor"
)

// canRead reports whether the page can be shown, which is needed most while writes fail.
func (c *call) canRead(ctx context.Context) error {
	return tables.CanRead(ctx, c.engine)
}

// serve shows the fleet to browsers until it is interrupted.
func serve(c *call) error {
	page, err := monitor.New(c.Fleet, monitor.WithAccess(func(r *http.Request) monitor.Access {
		switch {
		case !monitor.OnLoopback(r):
			return monitor.None
		case c.change:
			return monitor.Change
		}
		return monitor.Read
	}))
	if err != nil {
		return err
	}
	defer page.Close()
	mux := http.NewServeMux()
	mux.Handle("/{$}", page)
	mux.Handle("/metrics", newMetrics(c.Fleet))
	mux.HandleFunc("/live", health.Live)
	mux.Handle("/ready", health.Ready(c.canRead))

	l, err := net.Listen("tcp", c.listen)
	if err != nil {
		return err
	}
	address := l.Addr().String()
	if at, ok := l.Addr().(*net.TCPAddr); ok && at.IP.IsUnspecified() {
		address = fmt.Sprint("localhost:", at.Port) // the page answers to no other name
	}
	if err := c.done("Open http://%s/", address); err != nil {
		return err
	}
	server := &http.Server{Handler: mux, ReadHeaderTimeout: 10 * time.Second, IdleTimeout: 2 * time.Minute}
	stop := context.AfterFunc(c, func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(c), 5*time.Second)
		defer cancel()
		_ = server.Shutdown(ctx)
	})
	defer stop()
	err = server.Serve(l)
	if c.Err() == nil {
		return fmt.Errorf("serve: %w", err)
	}
	return nil
}
