package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
)

// A whisper is a job without a record. Each fourth writes a row with its end, and so needs one.
const (
	whisper = "whisper"

	whispersUnrecorded, whispersRecorded = "jobs without a record", "jobs that needed a record"
)

// whispered is what a worker tells of one.
type whispered struct {
	ID     string
	Writes bool
	Ran    bool // to its end; otherwise its send was acknowledged
}

func (w *worker) defineWhispers() {
	fleet.Job(w.f, whisper, func(ctx context.Context, writes bool) (_ int, err error) {
		id := fleet.Current(ctx).ID
		if time.Sleep(rand.N(50 * time.Millisecond)); rand.N(4) == 0 {
			return 0, errChance
		}
		if writes {
			err = fleet.Exec(ctx, noteErrand, id, whisper)
		}
		w.tell(line{Kind: whisper, Whisper: whispered{id, writes, true}})
		return 0, err
	}, fleet.WithoutRecord(), fleet.WithRetryPause(time.Millisecond), fleet.WithMaxAttempts(100))
}

func (w *worker) sendWhispers(ctx context.Context) {
	whispers := fleet.NewMethod[bool, int](w.f, whisper, fleet.Start)
	for n := 0; n == 0 || retry.Sleep(ctx, 50*time.Millisecond); n++ {
		sent := whispered{ID: fmt.Sprint(whisper, ".", w.Name, ".", n), Writes: n%4 == 3}
		if _, err := whispers.Send(ctx, sent.ID, sent.Writes).Await(ctx); err == nil {
			w.tell(line{Kind: whisper, Whisper: sent})
		}
	}
}

// judgeWhispers allows a record where none is needed, since a job that is interrupted may succeed all the same.
func judgeWhispers(told []whispered, rows []row, counts map[string]errandRows, report *trouble.Report) {
	status, ran := make(map[string]string), make(map[string]bool)
	for _, r := range rows {
		status[r.id] = r.status
	}
	for _, w := range told {
		ran[w.ID] = ran[w.ID] || w.Ran
	}
	for _, w := range told {
		switch written := counts[w.ID].all; {
		case w.Ran:
		case !ran[w.ID]:
			report.Violated("%s was acknowledged, and never ran to its end", w.ID)
		case w.Writes && (written != 1 || status[w.ID] != "DONE"):
			report.Violated("%s is %q, and has written %d rows", w.ID, status[w.ID], written)
		case w.Writes:
			report.Count(whispersRecorded, 1)
		case status[w.ID] == "":
			report.Count(whispersUnrecorded, 1)
		}
	}
}
