//go:build extra

package model

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// This file is the driver's side of reference_jobs_test.go.

// longBackoff skips an epoch, if it is asked about the right attempt and error.
func longBackoff(attempt int, err error) time.Duration {
	if attempt != 1 || !errors.Is(err, errBroken) {
		return time.Hour
	}
	return epoch + window + time.Second
}

func (s script) isJob(id string) bool {
	if isChild(id) {
		return s.child == job
	}
	return s.shape == job
}

// compareJobs checks that one of the worlds allows what Info tells of each job, and returns that as text.
func (d *driver) compareJobs(worlds []*world) (text string) {
	for _, id := range d.ids() {
		definition, real := d.address(id)
		if !d.isJob(id) || real == "" {
			continue
		}
		v := d.jobViewOf(definition, real)
		if !slices.ContainsFunc(worlds, func(w *world) bool { return w.of(id).allowsJob(v) }) {
			check(fmt.Errorf("Info tells %+v of %s, where the fleet shows\n%s", v, id, worlds[0].describe()))
		}
		text += d.compareHistory(worlds, id)
		if v.state != "" {
			text += fmt.Sprintf("\tInfo of %s: %s %s\n", id, v.state, tried(name(v.input), v.attempts))
		}
	}
	return text
}

func (d *driver) jobViewOf(definition, real string) jobView {
	info, err := fleet.NewMethod[payload, string](d.client.Fleet, definition, fleet.Start).Info(d.ctx, real)
	if errors.Is(err, store.ErrNotFound) {
		return jobView{}
	}
	check(err)
	var input payload
	if info.Input != nil {
		check(json.Unmarshal(info.Input, &input))
	}
	return jobView{string(info.State), input.N, info.Attempts}
}

// rerun mends a job that has ended as failed and has nothing waiting, and reports whether there is one.
func (d *driver) rerun(st step) bool {
	in := d.seen[st.id]
	hasFailed := in != nil && in.Execution != nil && in.Execution.Status == store.StatusFailed
	if !d.isJob(st.id) || !hasFailed || len(in.Waiting) > 0 {
		return false
	}
	definition, real := d.address(st.id)
	if st.do == "" {
		event := name(d.jobViewOf(definition, real).input)
		d.stage.letGo(func() { d.stage.mended[st.id+"/"+event] = true })
	}
	err := d.client.Do(d.ctx, fleet.ActionMend, store.Summary{ID: real, DefinitionID: definition})
	if !errors.Is(err, store.ErrConflict) { // a refusal changes nothing, and the model has to expect that
		check(err)
	}
	return true
}
