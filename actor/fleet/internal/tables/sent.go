package tables

import (
	"context"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// RemoveTokens lets a commit remove rows of quorate_sent, which frees the keys that they stand for.
func RemoveTokens(s *store.Store, c *store.Commit, tokens []string) {
	for some := range slices.Chunk(tokens, 100) {
		args := make([]any, len(some))
		for i, token := range some {
			args[i] = token
		}
		c.Exec(removeTokensSQL(s.Traits().Dialect, len(some)), args...)
	}
}

func removeTokensSQL(d engine.Dialect, n int) string {
	if d == engine.SQLite {
		return `DELETE FROM quorate_sent WHERE token IN (` + query.Marks(n) + `)`
	}
	// A commit's statements run with the server's planner settings, which allow a scan of the table. With statistics of few
	// rows, that seems cheaper than several looks into the index. The last condition makes the planner expect only one.
	return `WITH w(token) AS (VALUES (?)` + strings.Repeat(`,(?)`, n-1) + `)` +
		` DELETE FROM quorate_sent s USING w WHERE s.token=w.token AND 0*length(w.token)=0`
}

// KeyTokens returns the rows of quorate_sent that stand for the keys of an execution's events. Some may be missing there.
func KeyTokens(ctx context.Context, s *store.Store, id string) ([]string, error) {
	return cleanup.KeyTokens(ctx, hidden.Of(s).Tables().DB(), id)
}
