//go:build extra

package model

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
)

// This file is the driver's side of reference_history_test.go.

// roomyHistory is more than a script has jobs.
const roomyHistory = 100

func (d *driver) historyOf(id string) (views []jobView, keys []string) {
	definition, real := d.address(id)
	for _, job := range get(fleet.NewMethod[payload, string](d.client.Fleet, definition, fleet.Start).History(d.ctx, real)) {
		if job.State == fleet.JobCancelled {
			continue
		}
		var input payload
		if job.Input != nil {
			check(json.Unmarshal(job.Input, &input))
		}
		views, keys = append(views, jobView{string(job.State), input.N, job.Attempts}), append(keys, job.Key)
	}
	return views, keys
}

// compareHistory checks that one of the worlds allows what History tells of an id, and returns that as text.
func (d *driver) compareHistory(worlds []*world, id string) string {
	seen, _ := d.historyOf(id)
	if !slices.ContainsFunc(worlds, func(w *world) bool { return w.allowsHistory(w.of(id), seen) }) {
		check(fmt.Errorf("History tells %+v of %s, where the fleet shows\n%s", seen, id, worlds[0].describe()))
	}
	if len(seen) < 2 {
		return ""
	}
	return fmt.Sprintf("\tHistory of %s: %v\n", id, seen)
}

// rerunEarlier mends the oldest failed job that a later one has replaced, and returns its name, or "" if there is none.
func (d *driver) rerunEarlier(st step) string {
	if !d.isJob(st.id) || isChild(st.id) {
		return ""
	}
	jobs, keys := d.historyOf(st.id)
	in := d.seen[st.id]
	for i, job := range slices.Backward(jobs) {
		isLast := i == 0 && in != nil && in.Execution != nil && string(in.Execution.Status) == failed
		if job.state != "failed" || isLast {
			continue
		}
		if st.do == "" {
			d.stage.letGo(func() { d.stage.mended[st.id+"/"+name(job.input)] = true })
		}
		check(d.client.MendJob(d.ctx, st.id, keys[i]))
		return name(job.input)
	}
	return ""
}

// addHistory draws the options of this file, and lets a failed job be mended after later ones.
func (s *script) addHistory(oneIn func(int) bool) {
	if s.shape != job {
		return
	}
	s.history, s.unparked = !s.unrecorded && oneIn(2), !s.halt && oneIn(2)
	if s.unparked || s.onFailure == takes {
		s.steps = append(s.steps, step{verb: send, id: "a", n: 50, do: fatal}, step{verb: send, id: "a", n: 51, slow: oneIn(3)}, step{verb: rerun, id: "a"})
	}
}
