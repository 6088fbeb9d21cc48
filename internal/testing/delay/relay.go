package delay

import (
	"context"
	"io"
	"net"
	"sync"
	"time"

	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/retry"
)

// BetweenNodes returns options for a cluster whose nodes are rtt apart. Its clients still reach every node directly.
func BetweenNodes(rtt time.Duration, opts rqlited.Options) rqlited.Options {
	if rtt > 0 {
		*hidden.Of(&opts) = func(target string) (string, func(), error) { return Relay(target, rtt) }
	}
	return opts
}

// Relay returns a loopback address whose connections lead to target. It delays each direction by half of rtt, but does
// not delay TCP's handshake. The function stop closes the relay and its connections.
func Relay(target string, rtt time.Duration) (addr string, stop func(), err error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	var tasks sync.WaitGroup
	tasks.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			tasks.Go(func() { forward(ctx, client, target, rtt) })
		}
	})
	stop = func() {
		cancel()
		listener.Close()
		tasks.Wait()
	}
	return listener.Addr().String(), stop, nil
}

// forward connects a client with target until either of them hangs up, or ctx ends.
func forward(ctx context.Context, client net.Conn, target string, rtt time.Duration) {
	server, err := new(net.Dialer).DialContext(ctx, "tcp", target)
	if err != nil {
		client.Close()
		return
	}
	client, server = Wrap(client, rtt/2), Wrap(server, rtt/2)
	ctx, hangUp := context.WithCancel(ctx)
	pass := func(to, from net.Conn) {
		defer hangUp()
		_, _ = io.Copy(to, from)
		retry.Sleep(ctx, rtt) // The last bytes are still under way.
	}
	var directions sync.WaitGroup
	directions.Go(func() { pass(server, client) })
	directions.Go(func() { pass(client, server) })
	<-ctx.Done()
	client.Close()
	server.Close()
	directions.Wait()
}
