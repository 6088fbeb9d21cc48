package main

import (
	"errors"
	"os"
	"os/user"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/auditlog"
	"github.com/quorate/quorate/internal/oncall"
	"github.com/quorate/quorate/store/engine"
)

// beginChange marks the point after the checks and questions. From there on the command is recorded,
// however it ends; it counts its work in c.audit.Changed.
func (c *call) beginChange(args, executions []string) {
	target := c.filtersToRecord()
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

// filtersToRecord returns the filters without the texts that may be a customer's.
func (c *call) filtersToRecord() string {
	var recorded flags
	for _, g := range c.given {
		switch g.name {
		case "error", "contains":
			g.value = auditlog.Withheld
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
	if err := oncall.Record(c, c.Store().Sync(), *c.audit, outcome); err != nil {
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
