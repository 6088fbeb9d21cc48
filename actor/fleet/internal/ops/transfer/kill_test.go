//go:build extra

package transfer

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/testing/childprocess"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

var orderCount = flag.Int("orders", 30, "orders in the fleet that is copied; every tenth has a child and a parked event")

func TestMain(m *testing.M) {
	childprocess.Serve(copyInChild)
	goleak.VerifyTestMain(m)
}

type childResult struct {
	Report
	PeakKiB int // 0 where the system does not tell
}

// copyInChild copies, and for the task "stall" waits to be killed after a third of the executions.
func copyInChild(task string, in *bufio.Scanner) (string, error) {
	file, server, _ := strings.Cut(in.Text(), "\t")
	report, err := Copy(context.Background(), sqlite.File(file, sqlite.WithReadOnly()), postgres.Server(server), func(step, table string, rows, of int64) {
		if task == "stall" && step == "copying" && table == "executions" && rows >= of/3 && rows < of {
			fmt.Println(rows)
			in.Scan()
		}
	})
	if err != nil {
		return "", err
	}
	result := childResult{Report: report}
	status, _ := os.ReadFile("/proc/self/status")
	if m := regexp.MustCompile(`VmHWM:\s*(\d+)`).FindStringSubmatch(string(status)); m != nil {
		result.PeakKiB, _ = strconv.Atoi(m[1])
	}
	text, err := json.Marshal(result)
	return string(text), err
}

type order struct {
	Open int // timers, children and payments that it waits for
	Note string
}

// shop defines orders that finish only after all that they wait for.
func shop(f *fleet.Fleet, payment error) *fleet.Fleet {
	settle := func(_ context.Context, s *fleet.Step[order]) error {
		if s.State.Open--; s.State.Open == 0 {
			s.Finish("settled")
		}
		return nil
	}
	orders, parcels := fleet.Define[order](f, "order"), fleet.Define[order](f, "parcel")
	for _, d := range []*fleet.Definition[order]{orders, parcels} {
		fleet.On(d, fleet.Start, func(_ context.Context, s *fleet.Step[order], o order) error {
			s.State = o
			s.After("due", 100*time.Hour)
			if o.Open > 1 {
				s.Spawn("parcel", order{Open: 1})
			}
			return nil
		})
		fleet.OnTimer(d, "due", settle)
	}
	fleet.OnChild(orders, "parcel", func(ctx context.Context, s *fleet.Step[order], _ fleet.Child) error { return settle(ctx, s) })
	fleet.On(orders, "paid", func(ctx context.Context, s *fleet.Step[order], _ struct{}) error {
		if payment != nil {
			return payment
		}
		return settle(ctx, s)
	})
	return f
}

// awaitCount waits for a number of rows, for as long as that number moves.
func awaitCount(t *testing.T, eng engine.Engine, from string, want int) {
	t.Helper()
	for last, moved := int64(0), time.Now(); last != int64(want); {
		began := time.Now()
		n, err := database{Engine: eng}.number(t.Context(), `SELECT count(*) AS n FROM `+from)
		must(t, err)
		if n != last {
			last, moved = n, time.Now()
		} else if time.Since(moved) > 2*time.Minute {
			t.Fatalf("%s: %d rows, want %d", from, n, want)
		}
		time.Sleep(20*time.Millisecond + 5*time.Since(began))
	}
}

func fencingToken(t *testing.T, eng engine.Engine) int64 {
	p, err := coordination.New(t.Context(), eng)
	must(t, err)
	defer func() { must(t, p.Close(t.Context())) }()
	lock, err := p.Lock("ledger", coordination.LockOptions{})
	must(t, err)
	held, err := lock.Acquire(t.Context())
	must(t, err)
	must(t, held.Release(t.Context()))
	return held.Token()
}

func TestKilledOnTheWayToPostgres(t *testing.T) {
	to, from := compat.NewDatabase(t, compat.Postgres), compat.NewDatabase(t, compat.SQLite)
	source, target := from.Open(t), to.Open(t)
	children := (*orderCount + 9) / 10
	if !t.Run("the fleet runs on SQLite", func(t *testing.T) {
		f := shop(from.Fleet(t), fleet.Permanent(errors.New("the bank is closed")))
		compat.Run(t, f)
		var sent []*actor.DoneFuture
		for i := range *orderCount {
			id, o := fmt.Sprintf("o-%07d", i), order{Open: 1, Note: strings.Repeat("n", batchBytes / *orderCount)} // more than one batch
			if i%10 == 0 {
				o.Open = 3
			}
			if sent = append(sent, f.Send(t.Context(), "order", id, fleet.Start, o)); o.Open == 3 {
				sent = append(sent, f.Send(t.Context(), "order", id, "paid", nil))
			}
			if len(sent) > 5000 || i == *orderCount-1 {
				_, err := actor.AwaitAll(t.Context(), sent...)
				must(t, err)
				sent = nil
			}
		}
		awaitCount(t, source, `executions`, *orderCount+children)
		awaitCount(t, source, `quorate_inbox WHERE parked=1`, children)
		_, err := run(t, source, &mortal{target, 0})
		testkit.WantErr(t, err, ErrLive)
	}) {
		return
	}
	exec(t, source, `UPDATE quorate_inbox SET due=due-? WHERE name='due'`, (100 * time.Hour).Milliseconds()) // time passes
	token := fencingToken(t, source)

	first := childprocess.Spawn(t, "stall")
	first.Send(from.Address + "\t" + to.Address)
	before, err := strconv.ParseInt(first.Receive(), 10, 64)
	must(t, err)
	must(t, first.Cmd.Process.Kill())
	_, err = store.New(t.Context(), target)
	testkit.WantErr(t, err, store.ErrSchema)

	second := childprocess.Spawn(t, "finish")
	second.Send(from.Address + "\t" + to.Address)
	var result childResult
	if answer := second.Receive(); json.Unmarshal([]byte(answer), &result) != nil {
		t.Fatal(answer)
	}
	t.Logf("killed after %d rows; then %+v", before, result)
	var all int64
	for _, n := range result.Rows {
		all += n
	}
	if before+result.Written != all {
		t.Errorf("%d and %d rows were written, of %d", before, result.Written, all)
	}
	if *orderCount >= 100_000 && result.PeakKiB*1024 > 300e6 {
		t.Errorf("the copy took %d KiB", result.PeakKiB)
	}
	if next := fencingToken(t, target); next <= token {
		t.Errorf("fencing token %d after %d", next, token)
	}

	f := shop(to.Fleet(t), nil)
	parked, _, err := tables.Inbox{Store: f.Store().Sync()}.FailedEvents(t.Context(), tables.FailedQuery{Limit: children})
	if err != nil || len(parked) != 1 {
		t.Fatalf("%d groups of parked events, %v", len(parked), err)
	}
	must(t, f.Replay(t.Context(), parked[0].Seqs...))
	compat.Run(t, f)
	awaitCount(t, target, `executions WHERE definition_id IN ('order','parcel') AND quorate_list IN ('DONE','DONE+')`, *orderCount+children)
}
