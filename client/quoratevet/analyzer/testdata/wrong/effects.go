package wrong

import (
	"context"
	secret "crypto/rand"
	"database/sql"
	"flag"
	"math/rand"
	rand2 "math/rand/v2"
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	. "time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/client/quoratevet/analyzer/testdata/helpers"
)

var now = Now

func clocks(r *flow.Run, t Time, clock helpers.Clock) {
	_ = Now()                        // want `outside a step, Now reads the clock: do that inside flow.Do, or use r.Now`
	flow.Sleep(r, "due", Until(t))   // want `Until reads the clock`
	_ = now()                        // want `now reads the clock`
	_ = clock.Now()                  // want `clock.Now reads the clock`
	_ = helpers.Today()              // want `time.Now, reached through helpers.Today, reads the clock`
	flow.Do(r, "x", pay(stamp("x"))) // want `Now, reached through stamp, reads the clock`
	Sleep(Second)                    // want `Sleep waits for the clock: use flow.Sleep`
	<-After(Second)                  // want `After waits for the clock`
	late := func() bool { return Since(t) > 0 }
	_ = late() // want `Since, reached through late, reads the clock`
	_ = slices.IndexFunc([]Time{t}, func(t Time) bool {
		return t.After(Now()) // want `reads the clock`
	})
	_ = even(1) // want `reached through even`
	_ = odd(1)  // want `reached through odd`
}

func stamp(s string) string { return s + Now().String() }

func even(n int) bool { return odd(n-1) || Now().IsZero() }
func odd(n int) bool  { return n > 0 && even(n-1) }

var generator = rand.New(rand.NewSource(1))

func randomNumbers(*flow.Run) {
	_ = rand.Intn(2)                 // want `rand.Intn is random: do that inside flow.Do`
	_ = rand2.N(2)                   // want `is random`
	_ = secret.Text()                // want `is random`
	secret.Reader.Read(nil)          // want `is random`
	_ = fleet.NewID()                // want `is random`
	_ = generator.Int()              // want `is random`
	_ = rand.NewSource(Now().Unix()) // want `reads the clock`
}

var (
	fast     = flag.Bool("fast", false, "")
	provider = os.Getenv("PROVIDER")
	config   struct{ limit int }
	switches = map[string]bool{}
	bound    int
)

func reload() {
	config.limit, switches["new"] = 2, true
	flag.IntVar(&bound, "bound", 0, "")
}

type service struct {
	useNew atomic.Bool
	flags  helpers.Flags
	db     *sql.DB
	now    func() Time
}

func (s *service) isNew() bool { return s.useNew.Load() }

func (s *service) settings(r *flow.Run) {
	_ = os.Getenv("NEW")                             // want `os.Getenv reads the environment: do that inside flow.Do`
	_ = os.Args[0]                                   // want `reads the environment`
	_ = helpers.Enabled("NEW")                       // want `reads the environment`
	_ = *fast                                        // want `fast can change between replays: read it inside flow.Do`
	_ = provider                                     // want `can change`
	_ = config.limit                                 // want `can change`
	_ = switches["new"]                              // want `can change`
	_ = bound                                        // want `can change`
	_ = s.useNew.Load()                              // want `can change`
	_ = s.isNew()                                    // want `can change`
	_ = s.now()                                      // want `reads the clock`
	_ = s.flags.Enabled(context.Background(), "new") // want `s.flags.Enabled takes a context, so it is taken for I/O`
}

func (s *service) inputOutput(r *flow.Run, parent *fleet.Method[int, int]) {
	os.ReadFile("prices")                                              // want `os.ReadFile does I/O: do that inside flow.Do`
	s.db.Exec("DELETE FROM carts")                                     // want `does I/O`
	net.LookupHost("localhost")                                        // want `does I/O`
	flow.Send(context.TODO(), parent, "id", flow.Message[int]("m"), 1) // want `I/O`
}

func concurrency(r *flow.Run, own chan int) {
	go flow.Do(r, "pay", pay("ann")) // want `a goroutine .* flow.Go`
	var wg sync.WaitGroup
	wg.Go(func() {}) // want `a goroutine`
	select {         // want `select may choose another case in a replay: wait for futures with flow.First`
	case <-approvals:
	case own <- 1:
	}
	<-approvals       // want `each replay uses the channel approvals again: .*flow.Receive`
	approvals <- true // want `the channel approvals`
}

var approvals chan bool

type alias = *flow.Run

// Workflows are found by their Run, wherever it stands and however they are registered.
func anywhere[T any](f *fleet.Fleet, _ T) map[string]any {
	flow.Define(f, "literal", func(r *flow.Run, _ T) (Time, error) {
		return Now(), nil // want `reads the clock`
	})
	return map[string]any{"second": func(_ int, r alias) {
		_ = Now() // want `reads the clock`
	}}
}

func withContext(ctx context.Context, r *flow.Run) {
	flow.Sleep(r, "wait", Until(Time{})) // want `reads the clock`
}

func aCommentSilencesOne(*flow.Run) {
	_ = Now() //quoratevet:ignore
	_ = Now() // want `reads the clock`
	//quoratevet:ignore with a reason
	// that takes two lines
	_ = Now()
	_ = Now() // want `reads the clock`
	//quoratevet:ignored
	_ = Now() // want `reads the clock`
}

var dataCenter string

type server struct{}

// init is a method, so it may run at any time.
func (server) init() { dataCenter = "west" }

func setByAMethodNamedInit(r *flow.Run) {
	_ = dataCenter // want `can change`
}
