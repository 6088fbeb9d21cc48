package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"regexp"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// welcome is the input of a job that both systems know.
type welcome struct {
	Name      string    `json:"name"`
	NotBefore time.Time `json:"not_before"`
}

func (welcome) Kind() string { return "welcome" }

// moving is an application on its way from River to Quorate.
type moving struct {
	t         *testing.T
	pool      *pgxpool.Pool
	river     *river.Client[pgx.Tx]
	statement string
	release   chan struct{} // lets the job "held" end in River

	mu    sync.Mutex
	ranIn map[string][]string // the systems, by the names of jobs
}

func (m *moving) must(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatal(err)
	}
}

func startMoving(t *testing.T) *moving {
	url := postgrestest.Schema(t)
	m := &moving{t: t, release: make(chan struct{}), ranIn: make(map[string][]string)}
	page, err := os.ReadFile("../../docs/from-river.md")
	m.must(err)
	m.statement = string(regexp.MustCompile("(?s)```sql\n(.*?)```").FindSubmatch(page)[1])
	m.pool, err = pgxpool.New(t.Context(), url)
	m.must(err)
	t.Cleanup(m.pool.Close)
	m.startRiver()
	m.startQuorate(url)
	return m
}

func (m *moving) startRiver() {
	quiet := slog.New(slog.DiscardHandler)
	migrator, err := rivermigrate.New(riverpgxv5.New(m.pool), &rivermigrate.Config{Logger: quiet})
	m.must(err)
	_, err = migrator.Migrate(m.t.Context(), rivermigrate.DirectionUp, nil)
	m.must(err)
	workers := river.NewWorkers()
	river.AddWorker(workers, river.WorkFunc(func(ctx context.Context, job *river.Job[welcome]) error {
		if job.Args.Name == "failing" {
			return errors.New("try again")
		}
		m.record("River", job.Args)
		if job.Args.Name == "held" {
			select {
			case <-m.release:
			case <-ctx.Done():
			}
		}
		return nil
	}))
	m.river, err = river.NewClient(riverpgxv5.New(m.pool), &river.Config{
		Workers: workers, Logger: quiet, JobTimeout: -1, FetchCooldown: riverCooldown, FetchPollInterval: riverPoll,
		Queues: map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: 8}},
	})
	m.must(err)
	m.must(m.river.Start(context.Background()))
	m.t.Cleanup(func() { m.must(m.river.StopAndCancel(context.Background())) })
}

func (m *moving) startQuorate(url string) {
	f, err := fleet.Open(m.t.Context(), postgres.Server(url))
	m.must(err)
	fleet.Job(f, "welcome", func(_ context.Context, in welcome) (struct{}, error) {
		m.record("Quorate", in)
		return struct{}{}, nil
	})
	var running sync.WaitGroup
	running.Go(func() {
		if err := f.Run(m.t.Context()); m.t.Context().Err() == nil {
			m.t.Errorf("the fleet has ended: %v", err)
		}
	})
	m.t.Cleanup(func() {
		running.Wait()
		m.must(f.Close(context.Background()))
	})
}

func (m *moving) record(system string, job welcome) {
	if early := time.Until(job.NotBefore); early > 0 {
		m.t.Errorf("%s runs %s %v early", system, job.Name, early)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.ranIn[job.Name] = append(m.ranIn[job.Name], system)
}

func (m *moving) insert(name, queue string, delay time.Duration) {
	job := welcome{Name: name}
	if delay > 0 {
		job.NotBefore = time.Now().Add(delay).Truncate(time.Microsecond)
	}
	_, err := m.river.Insert(m.t.Context(), job, &river.InsertOpts{Queue: queue, ScheduledAt: job.NotBefore})
	m.must(err)
}

func (m *moving) move() {
	_, err := m.pool.Exec(m.t.Context(), m.statement)
	m.must(err)
}

func (m *moving) holds(condition string) (holds bool) {
	m.must(m.pool.QueryRow(m.t.Context(), "SELECT "+condition).Scan(&holds))
	return holds
}

func (m *moving) await(condition string) {
	m.t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !m.holds(condition); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			m.t.Fatalf("waited in vain for %s", condition)
		}
	}
}

// The statement is that of docs/from-river.md.
func TestJobsMoveFromRiverWhileBothRun(t *testing.T) {
	const bulk = 300
	m := startMoving(t)
	m.insert("held", river.QueueDefault, 0)
	m.insert("failing", river.QueueDefault, 0)
	m.await(`count(*)=2 FROM river_job WHERE args->>'name'='held' AND state='running' OR cardinality(errors)>0`)
	m.insert("tomorrow", river.QueueDefault, 24*time.Hour)
	_, err := m.pool.Exec(t.Context(), `INSERT INTO river_queue(name,paused_at,updated_at) VALUES('paused',now(),now())`)
	m.must(err)
	m.insert("paused", "paused", 0)

	// River and the statement compete for these jobs.
	for i := range bulk {
		m.insert(fmt.Sprint("job-", i), river.QueueDefault, time.Duration(i%3)*500*time.Millisecond)
		if i%10 == 9 {
			m.move()
		}
	}
	close(m.release)
	for deadline := time.Now().Add(2 * time.Minute); !m.holds(`count(*)=0 FROM river_job WHERE finalized_at IS NULL AND queue<>'paused'`); m.move() {
		if time.Now().After(deadline) {
			t.Fatal("River still has jobs")
		}
		time.Sleep(20 * time.Millisecond)
	}
	m.await(`count(*)=0 FROM quorate_jobs WHERE state<>'done' AND input->>'name'<>'tomorrow'`)

	if !m.holds(`count(*)=1 FROM quorate_jobs WHERE state='scheduled' AND next_attempt_at-(input->>'not_before')::timestamptz BETWEEN '0' AND '2ms'`) {
		t.Error("the job for tomorrow has not kept its time")
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	for name, want := range map[string]string{"held": "[River]", "failing": "[Quorate]", "tomorrow": "[]", "paused": "[]"} {
		if got := fmt.Sprint(m.ranIn[name]); got != want {
			t.Errorf("%s ran in %s, want %s", name, got, want)
		}
	}
	counts := make(map[string]int)
	for i := range bulk {
		systems := m.ranIn[fmt.Sprint("job-", i)]
		counts[fmt.Sprint(systems)]++
		if len(systems) != 1 {
			t.Errorf("job %d ran in %v", i, systems)
		}
	}
	t.Log("jobs by system:", counts)
}
