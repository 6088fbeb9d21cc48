package tables

import (
	"slices"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
)

// RemoveTokens lets a commit remove rows of quorate_sent, which frees the keys that they stand for.
func RemoveTokens(c *store.Commit, tokens []string) {
	for some := range slices.Chunk(tokens, 100) {
		args := make([]any, len(some))
		for i, token := range some {
			args[i] = token
		}
		c.Exec(`DELETE FROM quorate_sent WHERE token IN (`+query.Marks(len(some))+`)`, args...)
	}
}
