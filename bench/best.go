package main

import (
	"fmt"
	"slices"
)

// showBest writes the tables of -best.
func (r *report) showBest() error {
	if !r.cfg.best {
		return nil
	}
	for _, lines := range bestOf(r.groups) {
		fmt.Fprintf(r.out, "\n%s: each mode with the callers that suit it best, in ratio to the first\n", lines[0].heading())
		if err := r.table(lines); err != nil {
			return err
		}
	}
	return nil
}

// bestOf returns the fastest line of each mode, for each operation and delay. Contests that differ only in their
// callers follow each other, and have the same modes.
func bestOf(contests [][]*line) (tables [][]*line) {
	var best []*line
	for _, lines := range contests {
		if best == nil || best[0].heading() != lines[0].heading() {
			best = slices.Clone(lines)
			tables = append(tables, best)
		}
		for i, l := range lines {
			if l.PerSecond > best[i].PerSecond {
				best[i] = l
			}
		}
	}
	for _, table := range tables {
		for i, l := range table {
			compared := *l
			compared.Ratio = l.PerSecond / table[0].PerSecond
			table[i] = &compared
		}
	}
	return tables
}
