package trouble

import (
	"context"
	"errors"
	"math/rand/v2"
	neturl "net/url"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/pgcluster"
)

// Faults of a [Deployment], as a report counts them.
const (
	AnswerLost = "PgBouncer lost an answer"
	LinkCut    = "PgBouncer cut off from the server"
	FailedOver = "failover to the synchronous standby"
)

// Deployment says what a run starts around its own PostgreSQL server.
type Deployment struct {
	Bouncer  bool // PgBouncer in front of it, whose link fails
	Failover bool // a synchronous standby, which takes over again and again
	Relay    bool // relays in front of all that, for [Weather]
	Spare    bool // a synchronous standby behind a second relay, for [OldPrimary]
}

// servers are the running parts of a deployment.
type servers struct {
	primary, standby *pgcluster.Server
	address          *pgcluster.Proxy // leads to the current primary
	bouncer          *pgcluster.Bouncer
	relays           []*pgcluster.Proxy // the first leads to the current primary
}

// Open starts the servers.
func (d Deployment) Open(ctx context.Context) (_ *Database, err error) {
	s := new(servers)
	if s.primary, err = pgcluster.Start(ctx); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.close())
		}
	}()
	url, addrs := s.primary.URL(), []string{s.primary.Addr}
	if d.Failover || d.Spare {
		if s.standby, err = s.primary.StartStandby(ctx, pgcluster.Synchronous); err != nil {
			return nil, err
		}
		addrs = append(addrs, s.standby.Addr)
	}
	if d.Failover {
		if s.address, err = pgcluster.StartProxy(s.primary.Addr); err != nil {
			return nil, err
		}
		url = s.primary.URLAt(s.address.Addr)
	}
	if d.Bouncer {
		if s.bouncer, err = pgcluster.StartBouncer(ctx, url); err != nil {
			return nil, err
		}
		url = s.bouncer.URL
		address, err := neturl.Parse(url)
		if err != nil {
			return nil, errors.New("the URL of PgBouncer cannot be parsed")
		}
		addrs = []string{address.Host}
	}
	if d.Relay {
		if url, err = s.addRelays(addrs...); err != nil {
			return nil, err
		}
	}
	return &Database{Engine: "postgres", Where: []string{url}, Relayed: d.Relay, servers: s}, nil
}

func (s *servers) close() error {
	err := s.primary.Close()
	if s.standby != nil {
		err = errors.Join(err, s.standby.Close())
	}
	if s.address != nil {
		err = errors.Join(err, s.address.Close())
	}
	if s.bouncer != nil {
		err = errors.Join(err, s.bouncer.Close())
	}
	for _, relay := range s.relays {
		err = errors.Join(err, relay.Close())
	}
	return err
}

// failLink makes PgBouncer lose answers to writes, and its whole link, until ctx ends.
func (w *Workers) failLink(ctx context.Context, link *pgcluster.Proxy) {
	for rng := w.Rand(3); retry.Sleep(ctx, Between(rng, w.Lease/2, 2*w.Lease)); {
		for _, write := range []string{"INSERT INTO quorate_sent", "UPDATE executions", "quorate_locks"} {
			select {
			case <-link.LoseAnswer(write):
				w.Report.Fault(w.Progress, AnswerLost, nil)
			case <-time.After(w.Lease):
			}
		}
		link.Cut()
		w.Report.Fault(w.Progress, LinkCut, nil)
		retry.Sleep(ctx, Between(rng, 0, w.Lease/2))
		link.Restore()
	}
}

// failPrimaries lets one standby after the other take over, until ctx ends.
func (w *Workers) failPrimaries(ctx context.Context, s *servers) error {
	for rng := w.Rand(4); retry.Sleep(ctx, Between(rng, 2*w.Lease, 4*w.Lease)); {
		if err := s.failOver(context.WithoutCancel(ctx), rng, w.Lease); err != nil {
			return err
		}
		w.Report.Fault(w.Progress, FailedOver, nil)
	}
	return nil
}

// failOver takes the worst course: first the standby is cut off and the waits for it are cancelled,
// so the primary shows commits that are lost when it crashes.
func (s *servers) failOver(ctx context.Context, rng *rand.Rand, lease time.Duration) (err error) {
	s.standby.Replication.Cut()
	for range 3 {
		if _, err := s.primary.Query(ctx, "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event='SyncRep'"); err != nil {
			return err
		}
		retry.Sleep(ctx, Between(rng, 0, lease/2))
	}
	if err := errors.Join(s.primary.Close(), s.standby.Promote(ctx)); err != nil {
		return err
	}
	s.primary = s.standby
	s.address.Redirect(s.primary.Addr)
	s.standby, err = s.primary.StartStandby(ctx, pgcluster.Synchronous)
	return err
}
