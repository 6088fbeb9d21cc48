// Package right has code that must get no report.
package right

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand"
	"os"
	"reflect"
	"regexp"
	"slices"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/client/quoratevet/analyzer/testdata/helpers"
)

func pay(who string) func(context.Context, string) (int, error) {
	return func(context.Context, string) (int, error) { return time.Now().Second() + len(who), nil }
}

func mapsWithoutSteps(r *flow.Run, m map[string]int) {
	sum, copied := 0, map[string]int{}
	for k, n := range m {
		sum += n
		copied[k] = n
		_ = r.ID()
		_ = r.Changed("rounding")
	}
	flow.Do(r, "pay", pay(fmt.Sprint(sum, copied)))
	for range m {
		flow.Receive(r, flow.Message[string]("vote"), time.Hour)
	}
}

func byLength(keys []string) {
	slices.SortFunc(keys, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
}

func sortedKeys(r *flow.Run, m map[string]int, places map[int]string) {
	for _, who := range slices.Sorted(maps.Keys(m)) {
		flow.Do(r, "pay", pay(who))
	}
	for _, who := range helpers.SortedKeys(m) {
		flow.Do(r, "pay", pay(who))
	}
	var a, b []string
	for who := range m {
		a, b = append(a, who), append(b, who)
	}
	sort.Sort(sort.StringSlice(a))
	byLength(b)
	for i, who := range a {
		flow.Do(r, "pay", pay(who+b[i]))
	}
	payAll(r, b)
	sortAndPay(r, helpers.Keys(m))
	c := helpers.Keys(m)
	c = slices.Sorted(slices.Values(c))
	payAll(r, c)

	placed := make([]string, len(places))
	for i, who := range places {
		placed[i] = who
	}
	payAll(r, placed)

	stored, _ := flow.Do(r, "list", func(context.Context, string) ([]string, error) { return helpers.Keys(m), nil })
	payAll(r, stored)
}

func payAll(r *flow.Run, all []string) {
	for _, who := range all {
		flow.Do(r, "pay", pay(who))
	}
}

func sortAndPay(r *flow.Run, all []string) {
	slices.Sort(all)
	for _, who := range all {
		flow.Do(r, "pay", pay(who))
	}
}

type payee struct {
	id    string
	parts []string
}

func stepsForOneKey(r *flow.Run, m map[string]payee) {
	for who, p := range m {
		switch who {
		case "ann":
			flow.Do(r, "ann's bonus", pay(who))
		}
		if who == "bob" && p.id != "" {
			flow.Do(r, "bob's bonus", pay(who))
		}
	}
}

type bank struct {
	mu    sync.Mutex
	calls int
}

func (b *bank) charge(context.Context, string) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.calls++
	return rand.Int(), nil
}

func attempt(ctx context.Context, f *fleet.Fleet, r *flow.Run) error {
	_, err := f.Journal(ctx, r.ID(), 10)
	return err
}

func adapt(do func() error) func(context.Context, string) (int, error) {
	return func(context.Context, string) (int, error) { return 0, do() }
}

func (b *bank) insideSteps(r *flow.Run, f *fleet.Fleet, other *bank, in payee, done chan int) {
	flow.Do(r, "anything", func(ctx context.Context, key string) (n int, err error) {
		for range map[int]int{} {
			n++
		}
		go func() { n = rand.Int() }()
		select {
		case <-done:
		case <-time.After(time.Second):
		}
		defer os.Remove(os.Getenv("FILE"))
		key = strings.ToUpper(key)
		in := in
		in.id = key
		b.calls++
		other.charge(ctx, key)
		json.Marshal(&in)
		return n, attempt(ctx, f, r)
	})
	flow.Go(r, "method", other.charge)
	named := func(context.Context, string) (time.Time, error) { return time.Now(), nil }
	flow.Do(r, "named", named)
	r.Undo("file", func(context.Context, string) error { return os.Remove("file") })
	r.Finally("lock", func(context.Context, string) error { return os.Remove("lock") })
	helpers.Step(r, "wrapped", func() error { return os.Remove("file") })
	flow.Do(r, "adapted", adapt(func() error { return os.Remove("file") }))
	remove := func() error { return os.Remove("file") }
	flow.Do(r, "indirect", func(context.Context, string) (int, error) { return 0, remove() })
}

type checkout struct {
	r    *flow.Run
	bank *bank
}

func (c *checkout) stamp(context.Context, string) (string, error) {
	return c.r.ID() + time.Now().String(), nil
}

func (c *checkout) run() {
	flow.Do(c.r, "stamp", c.stamp)
	flow.Do(c.r, "charge", c.bank.charge)
}

var (
	pattern = regexp.MustCompile("a+")
	limits  = map[string]int{"a": 1}
	replays atomic.Int64
	errSold = errors.New("sold")
)

func init() { limits["b"] = 2 }

func depth(n int) int {
	if n == 0 {
		return 0
	}
	return depth(n-1) + 1
}

// The standard library has pools, caches and maps inside, none of which shows.
func pureCode(r *flow.Run, t time.Time, seed int64, err error) {
	_ = fmt.Errorf("%w: %s", errSold, fmt.Sprintf("%v", limits["a"]))
	json.Unmarshal([]byte("1"), reflect.New(reflect.TypeFor[int]()).Interface())
	_ = pattern.MatchString("a") && os.IsNotExist(err) && errors.Is(err, os.ErrNotExist)
	_ = t.Add(time.Hour).After(time.Unix(0, 0)) && t.Sub(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)) > 0
	own := rand.New(rand.NewSource(seed))
	_ = own.Intn(depth(3))
	_ = helpers.Tidy(context.Background(), helpers.Region())
	queue := make(chan int, 1)
	queue <- 1
	<-queue
	replays.Add(1)
	defer func() { _ = recover() }()
	defer fmt.Println(r.ID())
}

func logging(r *flow.Run, log *helpers.Logger) {
	slog.InfoContext(context.Background(), "started", "at", time.Now())
	fmt.Println("started")
	fmt.Fprintln(os.Stderr, "started")
	log.Info("started")
}

func variablesBetweenSteps(r *flow.Run, each func(*flow.Run, func(int))) {
	total := 0
	n, err := flow.Do(r, "pay", func(context.Context, string) (int, error) { return total, nil })
	if err == nil {
		total += n
	}
	each(r, func(n int) { total += n })
}

// Code around a workflow is not replayed, and its variables are not the workflow's.
func noWorkflow(f *fleet.Fleet) {
	calls, started := 0, time.Now()
	go f.Run(context.Background())
	flow.Define(f, "count", func(r *flow.Run, _ int) (int, error) {
		return flow.Do(r, "count", func(context.Context, string) (int, error) { calls++; return started.Second(), nil })
	})
}
