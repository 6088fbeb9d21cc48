package cli

import (
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
)

func mend(c *call) error {
	if c.job != "" {
		return c.mendJob()
	}
	return each(fleet.ActionMend, "To be retried")(c)
}

// retry is mend for ids, and replay for all else. A number has always meant an event, so it does even if it is an id too.
func retry(c *call) error {
	if c.job != "" {
		return c.mendJob()
	}
	isNumber := func(arg string) bool { return strings.Trim(strings.TrimSpace(arg), "0123456789,+- ") == "" }
	if len(c.args) == 0 || slices.ContainsFunc(c.args, isNumber) {
		return replay(c)
	}
	if c.retrying {
		return usageError("-retrying is for events, not for ids")
	}
	c.name = string(fleet.ActionMend)
	return mend(c)
}
