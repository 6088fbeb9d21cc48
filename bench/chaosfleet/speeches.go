package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// A speech is a job that emits the numbers up to speechLength, and returns a mark that its entries have too.
const (
	speech       = "speech"
	speechLength = 10
	listeners    = 12

	speechesHeard, speechesErased, speechesRepeated = "streams followed to their end", "streams erased midway", "streams with several attempts"
)

type word struct {
	N    int
	Mark uint32
}

func (w *worker) defineSpeech() {
	fleet.Job(w.f, speech, func(ctx context.Context, _ struct{}) (uint32, error) {
		mark := rand.Uint32()
		for n := range speechLength {
			if err := fleet.Emit(ctx, word{n, mark}); err != nil {
				return 0, err
			} else if rand.N(8*speechLength) == 0 {
				return 0, errChance
			}
			retry.Sleep(ctx, rand.N(w.Lease/25))
		}
		return mark, nil
	})
}

// listen starts speeches until busy ends, and follows each. It erases every third one midway.
func (w *worker) listen(busy, ctx context.Context, listener int) {
	method := fleet.NewMethod[struct{}, uint32](w.f, speech, fleet.Start)
	for n := 0; retry.Sleep(busy, w.Lease/25); n++ {
		id := fmt.Sprint("speech/", w.Name, ".", listener, ".", n)
		if _, err := method.Send(ctx, id, struct{}{}).Await(ctx); err != nil {
			continue
		}
		var heard []fleet.Entry[word]
		var wrong error
		erases := n%3 == 2
		for e, err := range fleet.Follow[word](ctx, w.f, id, "") {
			if heard, wrong = append(heard, e), err; erases && len(heard) == speechLength/2 {
				break
			}
		}
		switch {
		case wrong != nil:
		case erases:
			wrong = w.eraseSpeech(ctx, id)
		default:
			wrong = w.judgeSpeech(ctx, method, id, heard)
		}
		if wrong != nil && ctx.Err() == nil {
			w.tell(line{Kind: "wrong", Text: fmt.Sprintf("the stream of %s: %v", id, wrong)})
		}
	}
}

func (w *worker) judgeSpeech(ctx context.Context, method *fleet.Method[struct{}, uint32], id string, heard []fleet.Entry[word]) error {
	last, err := lastAttempt(heard)
	if err != nil {
		return err
	}
	if mark, _, err := method.Load(ctx, id); err == nil && mark != last[0].Data.Mark {
		return errors.New("the job's result is not that of the last attempt")
	}
	if w.tell(line{Kind: speech, Text: speechesHeard}); len(heard) > speechLength {
		w.tell(line{Kind: speech, Text: speechesRepeated})
	}
	return nil
}

// lastAttempt wants attempts that follow each other, each from its beginning, and the last one whole.
func lastAttempt(heard []fleet.Entry[word]) (last []fleet.Entry[word], _ error) {
	for i, e := range heard {
		if len(last) > 0 && last[0].Attempt != e.Attempt {
			if last = nil; slices.ContainsFunc(heard[:i], func(earlier fleet.Entry[word]) bool { return earlier.Attempt == e.Attempt }) {
				return nil, fmt.Errorf("entry %d is of an attempt that another had followed", i)
			}
		}
		if e.Data.N != len(last) {
			return nil, fmt.Errorf("entry %d has %d in place of %d", i, e.Data.N, len(last))
		}
		last = append(last, e)
	}
	if len(last) != speechLength {
		return nil, fmt.Errorf("it ends after %d entries of its last attempt", len(last))
	}
	return last, nil
}

func (w *worker) eraseSpeech(ctx context.Context, id string) error {
	for _, err := w.f.Erase(ctx, id); err != nil && retry.Sleep(ctx, w.Lease/10); {
		_, err = w.f.Erase(ctx, id)
	}
	retry.Sleep(ctx, w.Lease/2) // for what a worker might still store
	res, err := w.f.Store().Sync().Engine().Query(ctx, engine.Linearizable, []engine.Statement{{
		SQL: "SELECT id FROM executions WHERE id=?1 UNION ALL SELECT execution_id FROM quorate_streams WHERE execution_id=?1", Args: []engine.Value{engine.Text(id)},
	}})
	if err == nil && res[0].Len() > 0 {
		return fmt.Errorf("%d rows are left after it was erased", res[0].Len())
	}
	w.tell(line{Kind: speech, Text: speechesErased})
	return nil
}
