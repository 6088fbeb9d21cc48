package client_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// hostState says what a client finds at the address of a node.
type hostState int

const (
	absent  hostState = iota
	removed           // The node still runs, without a leader and with an outdated list of members.
	reused            // The node belongs to another installation.

	// The remaining states are those of members.
	healthy
	unreachable
	wrongPassword
	wrongService
)

// site adds changes of membership to a simulated cluster, by hiding the nodes that are not members.
type site struct {
	ours, theirs *rqlitetest.Cluster

	mu        sync.Mutex
	states    []hostState
	lastLists map[int][]int // the members that each removed node knows
}

// newSite returns a site of five hosts, of which the first ones are members. Host 0 leads.
func newSite(t *testing.T, members int) *site {
	s := &site{
		ours:      rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.Nodes(5)),
		theirs:    rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.Nodes(1)),
		states:    make([]hostState, 5),
		lastLists: make(map[int][]int),
	}
	for i := range members {
		s.states[i] = healthy
	}
	for _, c := range []*rqlitetest.Cluster{s.ours, s.theirs} {
		e := open(t, c)
		check(t, errors.Join(e.Define(t.Context(), []string{schema}), e.Close()))
	}
	s.ours.Inject(rqlitetest.Match{If: s.intercepts}, rqlitetest.Func(s.respond))
	theirList := fmt.Sprintf(`{"theirs":{"api_addr":%q,"reachable":true,"leader":true}}`, s.ours.URL(0))
	s.theirs.Inject(rqlitetest.Match{Kind: rqlitetest.KindNodes}, rqlitetest.Respond(http.StatusOK, "application/json", theirList))
	return s
}

// open opens an engine with the URLs of the first hosts.
func (s *site) open(t *testing.T, urls int) *client.Engine {
	e, err := client.Open(t.Context(), s.ours.URLs()[:urls], client.WithDialContext(s.dial), client.WithLogger(slog.New(slog.DiscardHandler)))
	check(t, err)
	t.Cleanup(func() { e.Close() })
	synctest.Wait()
	return e
}

func (s *site) state(host int) hostState {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.states[host]
}

func (s *site) hostsIn(states ...hostState) (hosts []int) {
	for host := range s.ours.Len() {
		if slices.Contains(states, s.state(host)) {
			hosts = append(hosts, host)
		}
	}
	return hosts
}

func (s *site) members() []int { return s.hostsIn(healthy, unreachable, wrongPassword, wrongService) }

// restartAs changes the state of a host, and ends its connections.
func (s *site) restartAs(host int, state hostState) {
	synctest.Wait()
	members := s.members()
	s.mu.Lock()
	s.states[host] = state
	s.lastLists[host] = members
	s.mu.Unlock()
	s.ours.Node(host).ResetConns()
	s.theirs.Node(0).ResetConns()
	synctest.Wait()
}

func (s *site) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	host := slices.Index(s.ours.URLs(), "http://"+addr)
	switch s.state(host) {
	case absent, unreachable:
		return nil, errors.New("connection refused")
	case reused:
		return s.theirs.DialContext(ctx, network, s.theirs.Node(0).Addr())
	}
	return s.ours.DialContext(ctx, network, addr)
}

// intercepts reports whether r may need a response from the site. Other requests are left to the faults of a test.
func (s *site) intercepts(r *rqlitetest.Request) bool {
	return r.Kind == rqlitetest.KindNodes || s.state(slices.Index(s.ours.Nodes(), r.Node)) != healthy
}

func (s *site) respond(r *rqlitetest.Request) *rqlitetest.Response {
	host := slices.Index(s.ours.Nodes(), r.Node)
	switch state := s.state(host); {
	case state == wrongPassword:
		return &rqlitetest.Response{Status: http.StatusUnauthorized}
	case state == wrongService:
		return &rqlitetest.Response{Status: http.StatusNotFound}
	case state == removed && r.Kind == rqlitetest.KindNodes:
		s.mu.Lock()
		members := s.lastLists[host]
		s.mu.Unlock()
		return s.list(members, nil)
	case state == removed:
		return &rqlitetest.Response{Status: http.StatusServiceUnavailable, Body: []byte("leader not found")}
	case r.Kind == rqlitetest.KindNodes:
		return s.list(s.members(), s.ours.Leader())
	}
	return nil
}

func (s *site) list(members []int, leader *rqlitetest.Node) *rqlitetest.Response {
	byID := make(map[string]map[string]any)
	for _, host := range members {
		n := s.ours.Node(host)
		entry := map[string]any{"addr": n.RaftAddr()}
		if state := s.state(host); state != unreachable && state != absent {
			entry["api_addr"] = n.URL()
			entry["reachable"] = true
			entry["leader"] = n == leader
		}
		byID[n.ID()] = entry
	}
	body, _ := json.Marshal(byID)
	return &rqlitetest.Response{Body: body}
}

// wantWorking checks that writes succeed at their first call, and in our cluster.
func (s *site) wantWorking(t *testing.T, e *client.Engine) {
	t.Helper()
	before := applied(t, s.ours, "working")
	for range 5 {
		_, err := e.Exec(within(t, 10*time.Second), count("working"))
		check(t, err)
	}
	if n := applied(t, s.ours, "working") - before; n != 5 {
		t.Fatalf("our cluster has %d of 5 writes", n)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// operator changes a site at random, but always leaves a healthy member that the clients have had time to discover.
type operator struct {
	*site
	random       *rand.Rand
	healthySince map[int]time.Time
}

func (o *operator) change(t *testing.T) {
	host := o.random.IntN(o.ours.Len())
	if o.state(host) != healthy {
		t.Logf("host %d becomes healthy", host)
		o.restartAs(host, healthy)
		o.healthySince[host] = time.Now()
		return
	}
	others := slices.DeleteFunc(o.hostsIn(healthy), func(other int) bool { return other == host })
	if len(others) == 0 {
		return
	}
	survivor := slices.MinFunc(others, func(a, b int) int { return o.healthySince[a].Compare(o.healthySince[b]) })
	time.Sleep(30*time.Second - time.Since(o.healthySince[survivor]))

	state := hostState(o.random.IntN(int(wrongService) + 1))
	leader := others[o.random.IntN(len(others))]
	t.Logf("host %d restarts in state %d, and host %d leads", host, state, leader)
	o.ours.LoseLeader(0)
	o.restartAs(host, state)
	time.Sleep(time.Duration(o.random.IntN(2000)) * time.Millisecond)
	o.ours.Elect(leader)
}

// writeAndVerify writes until ctx ends, and then compares each verdict with the database. It returns the number of successes.
func (s *site) writeAndVerify(ctx context.Context, t *testing.T, e *client.Engine, name string) (successes int64) {
	var verdicts []error
	for retry.Sleep(ctx, 700*time.Millisecond) {
		_, err := e.Exec(ctx, count(fmt.Sprint(name, len(verdicts))))
		verdicts = append(verdicts, err)
	}
	time.Sleep(time.Minute) // An abandoned write may still be applied.
	for i, err := range verdicts {
		id := fmt.Sprint(name, i)
		times := applied(t, s.ours, id)
		isTrue := times == 1
		switch {
		case err == nil:
			successes++
		case errors.Is(err, engine.ErrNotApplied):
			isTrue = times == 0
		case errors.Is(err, engine.ErrOutcomeUnknown):
			isTrue = times <= 1
		}
		if strays := applied(t, s.theirs, id); !isTrue || strays > 0 {
			t.Errorf("%s was applied %d times, and %d times in the other cluster. Its error: %v", id, times, strays, err)
		}
	}
	return successes
}

func TestClientsFollowRandomChangesOfTheCluster(t *testing.T) {
	testkit.SlowConcurrent(t)
	for seed := range testkit.Size[uint64](6, 100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, 0))
				members := 1 + random.IntN(3)
				s := newSite(t, members)
				busy, idle := s.open(t, 1+random.IntN(members)), s.open(t, 1+random.IntN(members))
				// Changes must also hit writes in progress, both before and after they are applied.
				s.ours.SetLatency(200*time.Millisecond, 0)
				s.ours.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, rqlitetest.Slow(0, 200*time.Millisecond))

				ctx, stop := context.WithCancel(t.Context())
				var writers sync.WaitGroup
				var successes atomic.Int64
				defer writers.Wait()
				defer stop()
				for _, name := range []string{"a", "b"} {
					writers.Go(func() { successes.Add(s.writeAndVerify(ctx, t, busy, name)) })
				}
				o := operator{site: s, random: random, healthySince: make(map[int]time.Time)}
				for range 30 {
					o.change(t)
					time.Sleep(time.Second + time.Duration(random.IntN(10_000))*time.Millisecond)
					s.wantWorking(t, busy)
					if random.IntN(8) == 0 {
						s.wantWorking(t, idle)
					}
				}
				s.wantWorking(t, idle)
				stop()
				writers.Wait()
				if leaders := busy.Stats().LeaderChanges; successes.Load() < 100 || leaders < 3 {
					t.Errorf("only %d writes, under %d leaders", successes.Load(), leaders)
				}
			})
		})
	}
}
