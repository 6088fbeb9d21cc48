package sched

import (
	"fmt"
	"slices"
	"testing"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// cancel asks to cancel n new executions of "order".
func (r *rig) cancel(n int) {
	for range n {
		r.seq++
		e := event(r.seq, "order", fmt.Sprint(r.seq))
		e.At, e.Event.Kind = inboxrow.UrgentAt, inboxrow.CancelKind
		r.send(e)
	}
}

func TestHousekeepingTasksAreBounded(t *testing.T) {
	r := newRig(t, 0, order)
	r.cancel(maxHousekeepingTasks + 10)
	tasks := r.flush()
	if len(tasks) != maxHousekeepingTasks || !tasks[0].Housekeeping {
		t.Fatalf("%d housekeeping tasks have begun", len(tasks))
	}
	r.Finish(tasks[0], &Result{Gone: []int64{tasks[0].Events[0].Seq}})
	if n := len(r.flush()); n != 1 {
		t.Errorf("%d housekeeping tasks follow one", n)
	}
}

func TestCleanupsGetEveryOtherWorker(t *testing.T) {
	r := newRig(t, 0, order, Definition{Name: "urgent", Priority: Priorities - 1})
	r.ready("order", 0, 10)
	r.ready("urgent", 0, 10)
	r.cancel(3)
	for _, task := range r.flush() {
		r.Finish(task, &Result{Hold: NeedsWorker, Ending: Closing})
	}
	r.cfg.Workers = 7
	var cleans []bool
	for _, task := range r.flush() {
		cleans = append(cleans, task.Class == inboxrow.Cancel && !task.Housekeeping)
	}
	if want := []bool{true, false, true, false, true, false, false}; !slices.Equal(cleans, want) {
		t.Errorf("which of the starts are cleanups: %v", cleans)
	}
}
