//go:build extra

package jobstest

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/store/postgres"
)

// BenchmarkSendTx compares transactions that call SendTx or quorate_send with those that insert a plain row. On a small
// machine the first two loads leave no core idle, and the others do. It then reports how long after its commit a job begins on an idle fleet.
func BenchmarkSendTx(b *testing.B) {
	check := func(err error) {
		if err != nil {
			b.Error(err)
		}
	}
	// A server that does not flush ignores commit_delay.
	ctx, url := b.Context(), pgcluster.NewPrimary(b, "--fsync=on").URL()
	openFleet := func() *fleet.Fleet {
		f, err := fleet.Open(ctx, postgres.Server(url))
		if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(func() { check(f.Close(context.Background())) })
		return f
	}
	sender := openFleet()
	openPool := func(b *testing.B, conns int, flush time.Duration) *sql.DB {
		db, err := sql.Open("pgx", fmt.Sprintf("%s&commit_delay=%d&commit_siblings=0", url, flush.Microseconds()))
		if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(func() { check(db.Close()) })
		db.SetMaxIdleConns(conns)
		return db
	}
	db := openPool(b, 1, 4*time.Millisecond)
	_, err := db.ExecContext(ctx, "CREATE TABLE plain(id bigserial PRIMARY KEY,name text)")
	check(err)
	transact := func(db *sql.DB, write func(*sql.Tx) error) {
		tx, err := db.BeginTx(ctx, nil)
		if err == nil {
			err = errors.Join(write(tx), tx.Commit())
		}
		check(err)
	}
	var ids atomic.Int64
	sendTo := func(definition string) func(*sql.Tx) error {
		return func(tx *sql.Tx) error {
			return sender.SendTx(ctx, tx, definition, fmt.Sprint(ids.Add(1)), fleet.Start, nil)
		}
	}
	callFor := func(definition string) func(*sql.Tx) error {
		return func(tx *sql.Tx) error {
			_, err := tx.ExecContext(ctx, "SELECT quorate_send($1,$2,'{}')", definition, fmt.Sprint(ids.Add(1)))
			return err
		}
	}
	insertPlain := func(tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, "INSERT INTO plain(name) VALUES($1)", "name")
		return err
	}
	// No send can cost less than the row that it leaves.
	insertBare := func(tx *sql.Tx) error {
		const insert = `INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) VALUES('unhandled',$1,1,'{"kind":"start"}')`
		_, err := tx.ExecContext(ctx, insert, fmt.Sprint(ids.Add(1)))
		return err
	}
	for _, load := range []struct {
		conns   int
		flush   time.Duration
		ownRows int // that the transaction inserts first
	}{{32, 4 * time.Millisecond, 0}, {32, 4 * time.Millisecond, 1}, {16, 4 * time.Millisecond, 0}, {32, 20 * time.Millisecond, 0}} {
		b.Run(fmt.Sprintf("conns=%d,flush=%v,own=%d", load.conns, load.flush, load.ownRows), func(b *testing.B) {
			pool := openPool(b, load.conns, load.flush)
			endingWith := func(write func(*sql.Tx) error) func() {
				return func() {
					transact(pool, func(tx *sql.Tx) error {
						for range load.ownRows {
							check(insertPlain(tx))
						}
						return write(tx)
					})
				}
			}
			compareInRounds(b, load.conns, []contender{
				{"plain", endingWith(insertPlain)},
				{"bare", endingWith(insertBare)},
				{"send", endingWith(sendTo("unhandled"))},
				{"function", endingWith(callFor("unhandled"))},
			})
		})
	}

	transact(db, callFor("unhandled")) // so that the worker watches the function from its start
	worker, begun := openFleet(), make(chan time.Time, 1)
	fleet.On(fleet.Define[struct{}](worker, "job"), fleet.Start, func(context.Context, *fleet.Step[struct{}], struct{}) error {
		begun <- time.Now()
		return nil
	})
	go func() { _ = worker.Run(ctx) }() // Close waits for it
	pickup := func(write func(*sql.Tx) error) func(*testing.B) {
		return func(b *testing.B) {
			var delays []time.Duration
			for b.Loop() {
				time.Sleep(100*time.Millisecond + rand.N(100*time.Millisecond)) // out of step with the worker's looks
				transact(db, write)
				committed := time.Now()
				delays = append(delays, (<-begun).Sub(committed))
			}
			b.ReportMetric(median(delays).Seconds()*1000, "median-ms")
		}
	}
	b.Run("pickup", pickup(sendTo("job")))
	b.Run("pickup of function", pickup(callFor("job")))
}

// contender is one kind of transaction.
type contender struct {
	name   string
	commit func()
}

// compareInRounds gives each contender a short turn in each round, since the speed of a machine drifts. It reports
// medians: the rate of the first one, the ratios of the others to it, and the processor time of each.
func compareInRounds(b *testing.B, callers int, contenders []contender) {
	for _, c := range contenders {
		takeTurn(callers, c.commit) // Each connection prepares its statements.
	}
	rounds := make(map[string][]float64)
	note := func(unit string, value float64) { rounds[unit] = append(rounds[unit], value) }
	for b.Loop() {
		var firstRate float64
		for i, c := range contenders {
			rate, cpu := takeTurn(callers, c.commit)
			note(c.name+"-cpu-µs", float64(cpu.Microseconds()))
			if i == 0 {
				firstRate = rate
				note(c.name+"/s", rate)
			} else {
				note(c.name+"-ratio", rate/firstRate)
			}
		}
	}
	for unit, values := range rounds {
		b.ReportMetric(median(values), unit)
	}
}

// takeTurn returns the commits in a second, and the processor time of one.
func takeTurn(callers int, commit func()) (rate float64, cpu time.Duration) {
	const turn = 400 * time.Millisecond
	began, before := time.Now(), processorTime()
	var commits atomic.Int64
	var all sync.WaitGroup
	for range callers {
		all.Go(func() {
			for isOver := false; !isOver; isOver = time.Since(began) > turn {
				commit()
				commits.Add(1)
			}
		})
	}
	all.Wait()
	return float64(commits.Load()) / time.Since(began).Seconds(), (processorTime() - before) / time.Duration(commits.Load())
}

func median[T cmp.Ordered](values []T) T {
	return slices.Sorted(slices.Values(values))[len(values)/2]
}

// processorTime is that of the whole machine, so it includes the server. It is zero on systems other than Linux.
func processorTime() time.Duration {
	const tick = 10 * time.Millisecond
	stat, _ := os.ReadFile("/proc/stat")
	var user, nice, system, idle, ioWait, irq, softIRQ time.Duration
	_, _ = fmt.Sscanf(string(stat), "cpu %d %d %d %d %d %d %d", &user, &nice, &system, &idle, &ioWait, &irq, &softIRQ)
	return (user + nice + system + irq + softIRQ) * tick
}
