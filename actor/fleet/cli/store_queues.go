package cli

import (
	"bytes"
	"fmt"
	"io"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/store"
)

// This file shows the store's own timers, outbox entries and spawns, which the application handles.

// printStoreQueues prints nothing unless some rows wait.
func printStoreQueues(out io.Writer, self string, queues []oncall.StoreQueue) {
	if len(queues) == 0 {
		return
	}
	var t table
	for _, q := range queues {
		t.add(q.Table, line(q.Name, 60), q.What, adviceFor(self, q))
		if q.Cause != "" {
			t.add("", "", q.Cause)
		}
		if q.Error != "" {
			t.add("", "", errorLine(q.Error, 120))
		}
	}
	fmt.Fprintln(out, "\nWaiting for your application:")
	t.print(out)
}

// adviceFor returns the command that shows more of a queue, or "".
func adviceFor(self string, q oncall.StoreQueue) string {
	switch {
	case q.IsOutbox() && q.Name == "":
		return self + " outbox"
	case q.IsOutbox():
		return self + " outbox " + argument(q.Name)
	case q.Execution != "":
		return self + " show " + argument(q.Execution)
	}
	return ""
}

func (c *call) showTimers(in *fleet.Inspection) {
	const most = 50
	if len(in.Timers) == 0 {
		return
	}
	fmt.Fprintln(c.out, "\nTimers that your application fires")
	t := newTable("  ", "PATH", "DUE", "AT", "LATEST ERROR OF THIS NAME")
	for _, timer := range in.Timers[:min(len(in.Timers), most)] {
		t.add(line(timer.Path, 60), words.Ago(timer.FireAt), words.Stamp(timer.FireAt), errorLine(timer.Error, 100))
	}
	t.print(c.out)
	if rest := len(in.Timers) - most; rest > 0 {
		fmt.Fprintf(c.out, "  … and %s more\n", words.Count(store.Count{N: rest, More: in.MoreTimers}))
	}
}

// writeStoreQueues leaves the metrics out if the tables could not be read, since a 0 would read as an empty queue.
func writeStoreQueues(out *bytes.Buffer, q fleet.StoreQueues) {
	if q.Error != "" {
		fmt.Fprintf(out, "# quorate_store_waiting cannot be read: %s\n", label(q.Error))
		return
	}
	out.WriteString("# HELP quorate_store_waiting Overdue timers, outbox entries and spawns that wait for the application. 1000 stands for more too.\n")
	out.WriteString("# TYPE quorate_store_waiting gauge\n")
	fmt.Fprintf(out, "quorate_store_waiting{quorate_table=\"timers\"} %d\n", q.OverdueTimers.N)
	fmt.Fprintf(out, "quorate_store_waiting{quorate_table=\"outbox\"} %d\n", q.Outbox.N)
	fmt.Fprintf(out, "quorate_store_waiting{quorate_table=\"spawns\"} %d\n", q.Spawns.N)
	out.WriteString("# HELP quorate_store_late_seconds For how long the oldest of the store's own timers has been overdue.\n")
	out.WriteString("# TYPE quorate_store_late_seconds gauge\n")
	fmt.Fprintln(out, "quorate_store_late_seconds", q.Late().Seconds())
	gauge := func(name, help string, of func(fleet.StoreQueue) float64) {
		fmt.Fprintf(out, "# HELP %s %s\n# TYPE %[1]s gauge\n", name, help)
		for _, queue := range q.ByName.All() {
			fmt.Fprintf(out, "%s{quorate_definition=\"%s\",quorate_queue=\"%s\",quorate_table=\"%s\"} %v\n",
				name, label(queue.DefinitionID), label(queue.Name), queue.Table, of(queue))
		}
	}
	gauge("quorate_store_queue_waiting", "Messages of a target, overdue timers of a name, or expired records. 1000 stands for more too.",
		func(q fleet.StoreQueue) float64 { return float64(q.Waiting.N) })
	gauge("quorate_store_queue_late_seconds", "For how long the oldest of them has waited.",
		func(q fleet.StoreQueue) float64 { return q.Late().Seconds() })
	gauge("quorate_store_queue_failing", "1 if Relay or RunTimers fails or hangs on them, otherwise 0.",
		func(q fleet.StoreQueue) float64 { return oneIf(q.IsFailing()) })
}
