package cleanup

import (
	"context"

	"github.com/quorate/quorate/store/engine"
)

// search is a read that can share its request with others.
type search struct {
	stmts []engine.Statement
	// read takes the results of stmts, and returns the searches that must follow.
	read func([]engine.Result) []search
}

// search carries out searches together, in as many requests as the longest of them needs.
func (db DB) search(ctx context.Context, searches ...search) error {
	for {
		var stmts []engine.Statement
		for _, s := range searches {
			stmts = append(stmts, s.stmts...)
		}
		if len(stmts) == 0 {
			return nil
		}
		results, err := db.Query(ctx, stmts)
		if err != nil {
			return err
		}
		var next []search
		for _, s := range searches {
			next = append(next, s.read(results[:len(s.stmts)])...)
			results = results[len(s.stmts):]
		}
		searches = next
	}
}
