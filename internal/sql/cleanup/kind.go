package cleanup

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Only the processes that run a definition know that it is a job. So that others can count its jobs, those say so in one
// more notice. It lasts until a program has another kind of definition under that name.

const kindLife = 100 * 365 * 24 * time.Hour

func jobKey(definition string) string { return "job/" + definition }

// NoteKind posts or takes down that notice. It writes only if that changes something.
func NoteKind(ctx context.Context, db DB, definition string, isJob bool) error {
	stmt := post(jobKey(definition), 0, 0, kindLife)
	found, err := db.Rows(ctx, stmt.Name, findNotice, stmt.Args[0])
	isPosted := len(found) > 0
	if err != nil || isPosted == isJob {
		return err
	}
	if isPosted {
		stmt.SQL, stmt.Args = removeNotice, stmt.Args[:1]
	}
	if _, err := db.Exec(ctx, []engine.Statement{stmt}); err != nil {
		return fmt.Errorf("note that it is a job: %w", err)
	}
	return nil
}
