package cli

import (
	"errors"
	"os"
	"os/user"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
	"github.com/quorate/quorate/store/engine"
)

// mostNamed is how many executions an entry names. A list of this length may have been cut.
const mostNamed = 100

// beginChange marks the point after the checks and questions. From there on the command is recorded,
// however it ends; it counts its work in c.audit.Changed.
func (c *call) beginChange(args, executions []string) {
	target := c.filtersToRecord(len(executions))
	if c.retrying {
		target += " -retrying"
	}
	if c.rate > 0 {
		target += " -rate " + c.rate.String()
	}
	for _, arg := range args {
		target += " " + quote(arg)
	}
	c.audit = &oncall.Change{Who: operatorName(), Via: "CLI", Action: c.name, Target: strings.TrimSpace(target), Executions: executions}
}

// beginBulkChange is beginChange for a command that takes many commits. It is recorded at once, since the process may be
// killed halfway.
func (c *call) beginBulkChange(args, executions []string) {
	c.beginChange(args, executions)
	// If this fails, the change most likely does too. Otherwise its end is still recorded.
	c.begun, _ = auditlog.Begin(c, c.Store().Sync(), auditlog.Change(*c.audit))
}

// filtersToRecord returns the filters without the texts that may be a customer's. That of an error stays if the entry names
// its executions, of which there are so many, since their erasure then removes it.
func (c *call) filtersToRecord(named int) string {
	namesAll := named > 0 && named < mostNamed && !c.cutsExecutions
	var recorded flags
	for _, g := range c.given {
		switch g.name {
		case "error", "contains":
			if !namesAll {
				g.value = auditlog.Withheld
			}
		case "label":
			name, _, _ := strings.Cut(g.value, "=")
			g.value = name + "=" + auditlog.Withheld
		}
		recorded.given = append(recorded.given, g)
	}
	return recorded.sameFilters()
}

// record writes the audit log and returns outcome: an error of the log must not make a script repeat
// the change.
func (c *call) record(outcome error) error {
	if c.audit == nil || errors.Is(outcome, engine.ErrReadOnly) {
		return outcome
	}
	if err := c.begun.End(c, c.Store().Sync(), auditlog.Change(*c.audit), outcome); err != nil {
		c.note("This command may be missing from the audit log: %v", err)
	}
	return outcome
}

func operatorName() string {
	if name := os.Getenv("QUORATE_OPERATOR"); name != "" {
		return name
	}
	name := "uid " + strconv.Itoa(os.Getuid())
	if u, err := user.Current(); err == nil {
		name = u.Username
	}
	if host, err := os.Hostname(); err == nil {
		name += "@" + host
	}
	return name
}
