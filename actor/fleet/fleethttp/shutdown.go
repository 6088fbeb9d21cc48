package fleethttp

import (
	"context"
	"net/http"
	"sync"
)

// shutdowns tells streams that their server shuts down. [http.Server.Shutdown] waits for requests without ending their contexts.
type shutdowns struct {
	mu    sync.Mutex
	begun map[*http.Server]context.Context // each ends when its server's shutdown begins
}

// bind returns a context that also ends when the server of a request begins to shut down.
func (s *shutdowns) bind(ctx context.Context) (bound context.Context, release func()) {
	server, found := ctx.Value(http.ServerContextKey).(*http.Server)
	if !found {
		return ctx, func() {}
	}
	bound, cancel := context.WithCancel(ctx)
	stop := context.AfterFunc(s.of(server), cancel)
	return bound, func() {
		stop()
		cancel()
	}
}

func (s *shutdowns) of(server *http.Server) context.Context {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.begun == nil {
		s.begun = make(map[*http.Server]context.Context)
	}
	if s.begun[server] == nil {
		ctx, begin := context.WithCancel(context.Background())
		server.RegisterOnShutdown(begin)
		s.begun[server] = ctx
	}
	return s.begun[server]
}
