package cli

import (
	"errors"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

func limits(c *call) error {
	if !c.named {
		return showList(oncall.Limits)(c)
	}
	if c.definition != "" {
		return usageError("-definition cannot be combined with -named")
	}
	return showList(oncall.NamedLimits)(c)
}

func setLimit(c *call) error {
	name, numbers := c.args[0], strings.Join(c.args[1:], " ")
	to, err := selection.ParseLimit(numbers)
	if err != nil {
		return usageError("nothing was changed: " + err.Error())
	}
	changed, err := hidden.Of(c.Fleet).SetLimit(c, name, c.group, to)
	if err := c.noteLimitChange(changed, err); err != nil {
		return err
	}
	return c.done("%s has %s for %s within seconds, until: %s reset-limit %s", name, numbers, c.groups(), c.self, argument(name)+c.groupFlag())
}

func resetLimit(c *call) error {
	name := c.args[0]
	changed, err := hidden.Of(c.Fleet).ResetLimit(c, name, c.group)
	if err := c.noteLimitChange(changed, err); err != nil {
		return err
	}
	if !changed {
		return c.done("Nothing was set for %s of %s.", c.groups(), name)
	}
	return c.done("The setting for %s of %s ends within seconds.", c.groups(), name)
}

// noteLimitChange prepares the entry of the audit log, unless the command was refused or had nothing to change.
func (c *call) noteLimitChange(changed bool, err error) error {
	if !changed && errors.Is(err, store.ErrInvalid) {
		return usagef("nothing was changed: %v; see \"%s limits -named\"", err, c.self)
	}
	if changed {
		c.beginChange(c.args, nil)
		c.audit.Target += c.groupFlag()
	}
	if changed && err == nil {
		c.audit.Changed++
	}
	return err
}

func (c *call) groups() string {
	if c.group == "" {
		return "all groups"
	}
	return "the group " + quote(c.group)
}

func (c *call) groupFlag() string {
	if c.group == "" {
		return ""
	}
	return " -group " + quote(c.group)
}
