package cli

import (
	"bytes"
	"fmt"
)

// writeDemand leaves the metric out if the view could not be read, since an autoscaler would take 0 for an answer.
func (m *metrics) writeDemand(out *bytes.Buffer) {
	if m.demandErr != nil {
		fmt.Fprintf(out, "# quorate_demand cannot be read: %s\n", label(m.demandErr.Error()))
		return
	}
	out.WriteString("# HELP quorate_demand Executions on which a worker could work now, for autoscalers.\n# TYPE quorate_demand gauge\n")
	for i := range m.all {
		name := m.all[i].DefinitionID
		fmt.Fprintf(out, "quorate_demand{quorate_definition=\"%s\"} %d\n", label(name), m.demand[name])
	}
	out.WriteString("# HELP quorate_worker_demand The same without those that wait at a limit.\n# TYPE quorate_worker_demand gauge\n")
	for i := range m.all {
		name, waits := m.all[i].DefinitionID, m.all[i].Waits
		// The view stops counting, so the difference alone could leave out executions that need a worker.
		n := min(m.demand[name], max(m.demand[name]-int64(waits.AtLimits), int64(waits.Active)))
		fmt.Fprintf(out, "quorate_worker_demand{quorate_definition=\"%s\"} %d\n", label(name), n)
	}
}
