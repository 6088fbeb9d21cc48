// Command bench compares ways of using the store, and of handling events: how many
// operations per second, at which latency, at what cost. Run it from the root of the repository:
//
//	go run ./bench
//	go run ./bench -engine rqlite -mode sync-pool,actor -op commit,load -callers 1,256
//	go run ./bench -engine sqlite -op commit-full -html report.html
//	go run ./bench -engine sqlite -op event -mode fleet -callers 1000
//	go run ./bench -engine null -cpuprofile cpu.out -mode actor -op commit
//	go run ./bench -engine postgres -op commit -rtt 0,2ms,20ms -svg chart.svg
//	go run ./bench -engine rqlite -op commit -mode bare,actor -node-rtt 0,20ms,60ms
//	go run ./bench -engine rqlite -op latency-commit,latency-load,latency-list -callers 64
//	go run ./bench -engine rqlite -op ycsb-a,ycsb-b,ycsb-f -callers 256
//	go run ./bench -engine rqlite -op overload-commit,overload-load -svg goodput.svg
//	go run ./bench -engine postgres -op floor,steady
//
// All modes do the same work on the same database in the same run, in rounds that
// take turns, so that background load affects them equally. Compare ratios within one
// run, not numbers of different runs or machines.
//
// On PostgreSQL, do not measure the modes sync and sync-pool in one run. sync-pool opens so many
// connections that the default pool, which sync uses, shrinks to leave room on the server.
//
// With -engine rqlite and no -url, a cluster of three real nodes is started if
// there is an rqlited binary on PATH or in the environment variable RQLITED, and
// one of simulated nodes otherwise. A database given by -db or -url is filled and
// not cleaned up: use one that you can throw away.
//
// # Shapes
//
// Some operations are shapes: they have no modes, and measure how the cost of a fleet grows. They
// cannot be combined with other operations, -engine null, -db, or the -url of an rqlite cluster.
//
// The shape steady includes the cost of deleting Once keys, which age by 30 hours in each twentieth of -duration.
//
// Shapes report costs per event:
//
//   - cpu_us, server_cpu_us: total CPU time, and the database server's share. Server CPU can be measured
//     only for a local server on Linux, and the report says whether it was. Windows reports no CPU time.
//   - requests, writes, bytes_written: all requests, write requests, and the size of the writes' parameters.
//   - rows_read, events_read: rows returned by queries, and how many of those rows were events.
//
// # Scripts for release 0.1
//
//   - -mode sync runs only when it is named, or with -mode all. For -mode sync-one, give -mode sync -callers 1.
//   - The benchmarks of package client replace -mode gorqlite.
//   - -op load-for-event, mixed and commit-prepared are gone; load and commit come closest.
//   - -warmup is a quarter of a round by default, not 250ms.
//   - bench/chaos keeps -seed, -duration, -callers, -processes, -simulate and -v.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/bench/internal/shape"
)

// config is what the flags say.
type config struct {
	engine, url string
	db          string
	durability  string
	tuneNodes   bool
	modes       []string
	ops         []*op
	shapes      []*shape.Shape
	shape       shape.Options
	callers     []int
	rtts        []time.Duration
	nodeRTTs    []time.Duration
	duration    time.Duration
	warmup      time.Duration
	rounds      int
	seed        uint64
	state, ids  int
	contended   bool
	inFlight    int
	maxBatch    int
	json        bool
	best        bool
	html, svg   string
	cpuprofile  string
	memprofile  string
}

// window is how long each round is measured.
func (cfg *config) window() time.Duration { return cfg.duration / time.Duration(cfg.rounds) }

// distances is how many combinations of -rtt and -node-rtt are measured.
func (cfg *config) distances() int { return len(cfg.rtts) * len(cfg.nodeRTTs) }

// connections is how many connections a synchronous mode gets in total.
func (cfg *config) connections() int {
	if cfg.engine == "postgres" {
		return min(slices.Max(cfg.callers), database.MaxPostgresConns)
	}
	return slices.Max(cfg.callers)
}

// hasSharedDatabase reports whether separate stores see each other's commits.
func (cfg *config) hasSharedDatabase() bool { return cfg.engine != "null" && cfg.db != inMemory }

func (cfg *config) database(nodeRTT time.Duration) database.Options {
	return database.Options{
		Engine:   cfg.engine,
		URL:      cfg.url,
		Path:     cfg.db,
		Unsynced: cfg.durability == "normal",
		Tuned:    cfg.tuneNodes,
		NodeRTT:  nodeRTT,
	}
}

// selects reports whether -mode asks for m. By default sync is left out, so that the ratios
// refer to sync-pool, the stronger baseline. So is channel, which is another way into actor.
func (cfg *config) selects(m *mode) bool {
	if m.Name == bareMode.Name { // it starts a second cluster
		return slices.Contains(cfg.modes, m.Name)
	}
	if len(cfg.modes) == 0 {
		return m.Name != "sync" && m.Name != "channel"
	}
	return slices.Contains(cfg.modes, m.Name) || slices.Contains(cfg.modes, "all")
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

// run is main without the process: it returns the exit status.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	cfg, err := parseFlags(args, stderr)
	if errors.Is(err, flag.ErrHelp) {
		return 0
	}
	code := 2
	if err == nil {
		err, code = measure(ctx, cfg, stdout, stderr), 1
	}
	if err != nil {
		fmt.Fprintf(stderr, "bench: %v\n", err)
		return code
	}
	return 0
}

func parseFlags(args []string, stderr io.Writer) (*config, error) {
	cfg := &config{}
	fs := flag.NewFlagSet("bench", flag.ContinueOnError)
	fs.SetOutput(stderr)
	fs.StringVar(&cfg.engine, "engine", "sqlite", "`database`: sqlite, postgres, rqlite, or null (answers at once)")
	fs.StringVar(&cfg.url, "url", "", "rqlite: `URLs` of nodes, comma-separated; without it a cluster is started; postgres: the server's URL, without it "+database.PostgresVariable)
	fs.StringVar(&cfg.db, "db", "", "sqlite: `path` of the database, or :memory: (default a temporary file)")
	fs.StringVar(&cfg.durability, "durability", "full", "sqlite: `level` of durability, full or normal")
	fs.BoolVar(&cfg.tuneNodes, "tune-nodes", false, "rqlite: give the nodes more memory by client.WithNodeTuning, for all modes")
	modeList := fs.String("mode", "", "comma-separated `modes` of those below, or all (default all but sync and channel); bare runs only if it is named")
	opList := fs.String("op", "commit,load", "comma-separated `operations` of those below")
	callerList := fs.String("callers", "1,16,256", "comma-separated `numbers` of concurrent callers")
	rttList := fs.String("rtt", "0", "postgres, rqlite: comma-separated `times`, such as 0,2ms,20ms, to add to each round trip to the database")
	nodeRTTList := fs.String("node-rtt", "0", "rqlite: comma-separated round-trip `times` between the nodes, such as 0,20ms,60ms; each gets a new cluster")
	fs.DurationVar(&cfg.duration, "duration", 3*time.Second, "measured `time` of each mode, operation and number of callers, over all rounds")
	fs.DurationVar(&cfg.warmup, "warmup", 0, "unmeasured `time` before each round; event-backlog and timers have none (default a quarter of a round, or 2s for overload-…)")
	fs.IntVar(&cfg.rounds, "rounds", 3, "`number` of rounds in which the modes take turns")
	fs.IntVar(&cfg.state, "state", 512, "size of an execution's document in `bytes`")
	fs.IntVar(&cfg.ids, "ids", 0, "`number` of executions of each mode (default the larger of 4096 and 4 for each caller)")
	fs.Uint64Var(&cfg.seed, "seed", 1, "`number` from which the contents of documents are generated")
	fs.BoolVar(&cfg.contended, "contended", false, "let all callers commit to the same executions, at random, and try again after a conflict")
	fs.IntVar(&cfg.inFlight, "in-flight", 0, "`number` of requests that actor and raw-batch have under way at once (default the engine's choice)")
	fs.IntVar(&cfg.maxBatch, "max-batch", 0, "largest `number` of operations in a request of the asynchronous store (default its own choice)")
	fs.BoolVar(&cfg.json, "json", false, "print one JSON object per line instead of a table")
	fs.BoolVar(&cfg.best, "best", false, "end with a table of each mode at the number of callers that suits it best")
	fs.StringVar(&cfg.html, "html", "", "also write a page with charts to this `file`")
	fs.StringVar(&cfg.svg, "svg", "", "also write a bar chart of operations per second by -rtt or -node-rtt to this `file`; for overload-…, a chart of goodput")
	fs.StringVar(&cfg.cpuprofile, "cpuprofile", "", "write a CPU profile to this `file`")
	fs.StringVar(&cfg.memprofile, "memprofile", "", "write an allocation profile to this `file` at the end")
	shapeFlags(fs, &cfg.shape)
	fs.Usage = func() {
		fmt.Fprintf(stderr, "usage: go run ./bench [flags]\n\nCompares ways of using the store, and of handling events.\n\n")
		fs.PrintDefaults()
		fmt.Fprintf(stderr, "\nOperations:\n")
		for _, o := range ops {
			fmt.Fprintf(stderr, "  %-15s %s\n", o.name, o.about)
		}
		fmt.Fprintf(stderr, "\nShapes, which are operations without modes:\n")
		for _, s := range shape.All {
			fmt.Fprintf(stderr, "  %-15s %s\n", s.Name, s.About)
		}
		fmt.Fprintf(stderr, "\nModes:\n")
		for _, m := range modes {
			fmt.Fprintf(stderr, "  %-15s %s\n", m.Name, m.About)
		}
	}
	if err := fs.Parse(args); err != nil {
		return nil, err
	}
	if *modeList != "" {
		cfg.modes = strings.Split(*modeList, ",")
	}
	for _, name := range cfg.modes {
		if name != "all" && !slices.ContainsFunc(modes, func(m *mode) bool { return m.Name == name }) {
			return nil, fmt.Errorf("there is no mode %q", name)
		}
	}
	for name := range strings.SplitSeq(*opList, ",") {
		if i := slices.IndexFunc(shape.All, func(s *shape.Shape) bool { return s.Name == name }); i >= 0 {
			cfg.shapes = append(cfg.shapes, shape.All[i])
			continue
		}
		i := slices.IndexFunc(ops, func(o *op) bool { return o.name == name })
		if i < 0 {
			return nil, fmt.Errorf("there is no operation %q", name)
		}
		cfg.ops = append(cfg.ops, ops[i])
	}
	for text := range strings.SplitSeq(*callerList, ",") {
		n, err := strconv.Atoi(text)
		if err != nil || n < 1 {
			return nil, fmt.Errorf("-callers: %q is no number of callers", text)
		}
		cfg.callers = append(cfg.callers, n)
	}
	var err error
	if cfg.rtts, err = parseTimes("-rtt", *rttList); err != nil {
		return nil, err
	}
	if cfg.nodeRTTs, err = parseTimes("-node-rtt", *nodeRTTList); err != nil {
		return nil, err
	}
	most := slices.Max(cfg.callers)
	cfg.ids = cmp.Or(cfg.ids, max(4096, 4*most))
	given := make(map[string]bool)
	fs.Visit(func(f *flag.Flag) { given[f.Name] = true })
	startsNodes := cfg.engine == "rqlite" && cfg.url == ""
	switch {
	case fs.NArg() > 0:
		return nil, fmt.Errorf("unexpected argument %q", fs.Arg(0))
	case !slices.Contains([]string{"sqlite", "postgres", "rqlite", "null"}, cfg.engine):
		return nil, fmt.Errorf("there is no engine %q", cfg.engine)
	case cfg.duration <= 0 || cfg.rounds < 1 || cfg.inFlight < 0:
		return nil, errors.New("-duration, -rounds and -in-flight have to be positive")
	case cfg.warmup < 0 || cfg.maxBatch < 0:
		return nil, errors.New("-warmup and -max-batch cannot be negative")
	case cfg.durability != "full" && cfg.durability != "normal":
		return nil, fmt.Errorf("-durability %q is neither full nor normal", cfg.durability)
	case cfg.engine != "sqlite" && (cfg.db != "" || cfg.durability != "full"):
		return nil, errors.New("-db and -durability need -engine sqlite")
	case cfg.tuneNodes && cfg.engine != "rqlite":
		return nil, errors.New("-tune-nodes needs -engine rqlite")
	case cfg.selects(bareMode) && !startsNodes:
		return nil, errors.New("-mode bare starts nodes: it needs -engine rqlite without -url")
	case cfg.best && (cfg.json || len(cfg.shapes) > 0):
		return nil, errors.New("-best goes neither with -json nor with shapes")
	case slices.Max(cfg.rtts) > 0 && cfg.engine != "postgres" && cfg.engine != "rqlite":
		return nil, errors.New("-rtt needs a server: -engine postgres or rqlite")
	case slices.Max(cfg.nodeRTTs) > 0 && !startsNodes:
		return nil, errors.New("-node-rtt starts nodes: it needs -engine rqlite without -url")
	case len(cfg.rtts) > 1 && len(cfg.nodeRTTs) > 1:
		return nil, errors.New("only one of -rtt and -node-rtt can list several times")
	case cfg.distances() > 1 && cfg.html != "":
		return nil, errors.New("-html shows one -rtt and one -node-rtt: use -svg for several")
	case cfg.db == inMemory && slices.Contains(cfg.ops, opEventRemote):
		return nil, errors.New("event-remote needs a second connection, which -db :memory: cannot have")
	case cfg.ids < most && !cfg.contended:
		return nil, fmt.Errorf("-ids is %d, fewer than the %d callers: give each one of its own, or say -contended", cfg.ids, most)
	}
	if !given["warmup"] {
		cfg.warmup = cfg.window() / 4
		if cfg.measuresOverload() {
			cfg.warmup = 2 * callerDeadline // At twice the capacity, the queue needs that long to make callers late.
		}
	}
	return cfg, cmp.Or(cfg.checkShapes(given), cfg.checkOverload(given))
}

// parseTimes reads the comma-separated durations of a flag.
func parseTimes(name, list string) ([]time.Duration, error) {
	var times []time.Duration
	for text := range strings.SplitSeq(list, ",") {
		d, err := time.ParseDuration(text)
		if err != nil || d < 0 {
			return nil, fmt.Errorf("%s: %q is no time such as 2ms", name, text)
		}
		times = append(times, d)
	}
	return times, nil
}

// measure runs everything and reports it.
func measure(ctx context.Context, cfg *config, stdout, stderr io.Writer) error {
	work := compareModes
	if len(cfg.shapes) > 0 {
		work = measureShapes
	} else if cfg.measuresOverload() {
		work = measureOverload
	}
	if err := meter.ProfileCPU(cfg.cpuprofile, func() error { return work(ctx, cfg, stdout, stderr) }); err != nil {
		return err
	}
	return writeMemProfile(cfg.memprofile)
}
