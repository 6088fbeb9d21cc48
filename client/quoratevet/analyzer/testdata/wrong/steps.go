package wrong

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/client/quoratevet/analyzer/testdata/helpers"
)

func lock(r *flow.Run) (unlock func(), err error) {
	_, err = flow.Do(r, "lock", pay("lock"))
	return func() { flow.Do(r, "unlock", pay("lock")) }, err
}

func deferred(r *flow.Run) {
	defer flow.Do(r, "unlock", pay("lock")) // want `a deferred step does not run .*r\.Finally`
	defer func() {                          // want `a deferred step`
		flow.Do(r, "unlock", pay("lock"))
	}()
	defer payOne(r, "ann")      // want `a deferred step`
	defer helpers.Pay(r, "ann") // want `a deferred step`
	defer payroll{r}.one("ann") // want `a deferred step`
	unlock, _ := lock(r)
	defer unlock() // want `a deferred step`
}

type order struct {
	receipt string
	items   map[string]int
}

func (o *order) setReceipt(receipt string) { o.receipt = receipt }

func variables(r *flow.Run, in order) (total int, err error) {
	var receipt string
	var text strings.Builder
	made := &order{}
	note := func() {
		receipt = "noted" // want `a step sets receipt`
	}
	flow.Do(r, "pay", func(_ context.Context, key string) (int, error) {
		receipt = key                 // want `a step sets receipt, a variable of the workflow, but replays skip the step: return the value as the step's result`
		total++                       // want `sets total`
		in.receipt = key              // want `sets in`
		in.items[key] = 1             // want `sets in`
		delete(in.items, key)         // want `sets in`
		in.setReceipt(key)            // want `sets in`
		made.setReceipt(key)          // want `sets made`
		text.WriteString(key)         // want `sets text`
		json.Unmarshal(nil, &receipt) // want `sets receipt`
		note()
		return 0, nil
	})
	undo := func(context.Context, string) error {
		total = 0 // want `sets total`
		return nil
	}
	r.Undo("pay", undo)
	for _, step := range []func(context.Context, string) (int, error){
		func(context.Context, string) (int, error) { total++; return 0, nil }, // want `sets total`
	} {
		flow.Go(r, "listed", step)
	}
	wrapped(r, func() {
		receipt = "wrapped" // want `sets receipt`
	})
	return len(receipt), nil
}

func wrapped(r *flow.Run, do func()) {
	flow.Do(r, "wrapped", func(context.Context, string) (int, error) { do(); return 0, nil })
}

type checkout struct {
	r       *flow.Run
	receipt string
}

func (c *checkout) charge(_ context.Context, key string) (int, error) {
	c.receipt = key
	return 0, nil
}

func (c *checkout) run() {
	flow.Do(c.r, "charge", c.charge) // want `sets c`
}
