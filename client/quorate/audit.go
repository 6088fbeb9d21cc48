package main

import (
	"errors"
	"os"
	"os/user"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/oncall"
	"github.com/quorate/quorate/store/engine"
)

// beginChange marks the point after the checks and questions. From there on the command is recorded,
// however it ends; it counts its work in c.audit.Changed.
func (c *call) beginChange(args, executions []string) {
	target := c.sameFilters()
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
