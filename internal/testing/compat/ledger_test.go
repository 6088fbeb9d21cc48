//go:build extra

package compat_test

import (
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// Either release recognises the other's keys, and the newest release continues an execution that this tree has halted.
func TestCompatNewestReleaseSharesKeysAndHaltedExecutions(t *testing.T) {
	testkit.LongOnly(t)
	newest, current := buildWithBoth(t, "ledger")
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		old, upgraded := start(t, newest, db, "open"), start(t, current, db, "open")
		firsts := []struct {
			by      *process
			command string
		}{{old, "send"}, {upgraded, "send"}, {old, "tx"}, {upgraded, "tx"}}
		for i, key := range []string{"a", "b", "c", "d"} {
			firsts[i].by.ask(firsts[i].command + " paid " + key)
			for _, repeat := range firsts {
				repeat.by.ask(repeat.command + " paid " + key)
			}
		}
		for _, p := range []*process{upgraded, old, upgraded} {
			p.ask("send refunded b")
			p.ask("tx refunded d")
		}
		old.ask("send paid last")

		upgraded.ask("fail c")
		expect(t, "the ledger", "paid a, paid b, paid c, paid d, refunded b, refunded d, paid last", old.ask("mend 7"))
	})
}
