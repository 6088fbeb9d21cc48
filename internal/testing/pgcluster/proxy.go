package pgcluster

import (
	"bytes"
	"context"
	"errors"
	"net"
	"sync"
	"sync/atomic"
)

// Proxy forwards TCP connections, and fails on demand. It is safe for concurrent use.
type Proxy struct {
	// Addr is the host and port at which it listens.
	Addr string

	listener net.Listener
	tasks    sync.WaitGroup

	mu     sync.Mutex
	target string
	up     context.Context // ends when the link is cut
	cut    context.CancelFunc
	loss   *loss // the next one; nil if none is planned
	tear   *tear // likewise
	links  map[*link]struct{}
}

// link is a connection that the proxy forwards.
type link struct {
	client, server net.Conn
	isSilent       atomic.Bool
}

// silence makes both ends hear nothing more, not even from the kernel.
func (l *link) silence() error {
	l.isSilent.Store(true)
	return errors.Join(silence(l.client), silence(l.server))
}

// tear is a request that is to arrive in part.
type tear struct {
	at   []byte
	done chan error
}

// loss is an answer that is to be lost.
type loss struct {
	request []byte
	done    chan struct{}
}

// StartProxy starts a proxy in front of a host and port.
func StartProxy(target string) (*Proxy, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	p := &Proxy{Addr: l.Addr().String(), listener: l, target: target, links: make(map[*link]struct{})}
	p.up, p.cut = context.WithCancel(context.Background())
	p.tasks.Go(func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			p.tasks.Go(func() { p.forward(client) })
		}
	})
	return p, nil
}

// Cut closes all connections, and new ones too until Restore.
func (p *Proxy) Cut() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cut()
}

// Restore lets new connections pass again.
func (p *Proxy) Restore() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.up.Err() != nil {
		p.up, p.cut = context.WithCancel(context.Background())
	}
}

// Redirect sends new connections to another host and port.
func (p *Proxy) Redirect(target string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.target = target
}

// LoseAnswer lets the server finish the next request that contains text, and then closes the
// connection in place of the answer. The channel is closed when that has happened.
func (p *Proxy) LoseAnswer(text string) <-chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.loss = &loss{request: []byte(text), done: make(chan struct{})}
	return p.loss.done
}

// Tear forwards the next request that contains text up to that text. Then its connection drops all packets, as a link
// does that has failed. The channel tells when that has happened. See [CanSilence].
func (p *Proxy) Tear(text string) <-chan error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.tear = &tear{at: []byte(text), done: make(chan error, 1)}
	return p.tear.done
}

// takeTear returns the planned tear if it is for this request.
func (p *Proxy) takeTear(request []byte) *tear {
	p.mu.Lock()
	defer p.mu.Unlock()
	t := p.tear
	if t == nil || !bytes.Contains(request, t.at) {
		return nil
	}
	p.tear = nil
	return t
}

// Forget drops all packets of the connections that there are, as a NAT does that has forgotten them. New ones work.
// See [CanSilence].
func (p *Proxy) Forget() (err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for l := range p.links {
		err = errors.Join(err, l.silence())
	}
	return err
}

// track notes a link until the function that it returns is called.
func (p *Proxy) track(l *link) func() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.links[l] = struct{}{}
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.links, l)
	}
}

// takeLoss returns the planned loss if it is for this request.
func (p *Proxy) takeLoss(request []byte) *loss {
	p.mu.Lock()
	defer p.mu.Unlock()
	l := p.loss
	if l == nil || !bytes.Contains(request, l.request) {
		return nil
	}
	p.loss = nil
	return l
}

// Close closes all connections. Closing twice is no error.
func (p *Proxy) Close() error {
	_ = p.listener.Close()
	p.Cut()
	p.tasks.Wait()
	return nil
}

// readyForQuery begins the last message of each answer.
var readyForQuery = []byte("Z\x00\x00\x00\x05")

func (p *Proxy) forward(client net.Conn) {
	defer client.Close()
	p.mu.Lock()
	target := p.target
	ctx, hangUp := context.WithCancel(p.up)
	p.mu.Unlock()
	defer hangUp()
	server, err := new(net.Dialer).DialContext(ctx, "tcp", target)
	if err != nil {
		return
	}
	defer server.Close()
	both := &link{client: client, server: server}
	defer p.track(both)()
	relay := func(from, to net.Conn, passes func([]byte) bool) {
		defer hangUp()
		for buf := make([]byte, 64<<10); ; {
			n, err := from.Read(buf)
			if err == nil && ctx.Err() == nil && !both.isSilent.Load() && passes(buf[:n]) {
				_, err = to.Write(buf[:n])
			}
			if err != nil {
				return
			}
		}
	}
	var losing atomic.Pointer[loss]
	p.tasks.Go(func() {
		relay(client, server, func(request []byte) bool {
			if l := p.takeLoss(request); l != nil {
				losing.Store(l)
			}
			if t := p.takeTear(request); t != nil {
				first, _, _ := bytes.Cut(request, t.at)
				_, err := server.Write(first)
				t.done <- errors.Join(err, both.silence())
				return false
			}
			return true
		})
	})
	p.tasks.Go(func() {
		relay(server, client, func(answer []byte) bool {
			l := losing.Load()
			if l != nil && bytes.Contains(answer, readyForQuery) {
				close(l.done)
				hangUp()
			}
			return l == nil
		})
	})
	<-ctx.Done()
}
