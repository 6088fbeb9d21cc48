package main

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
}
