package lookup

import (
	"context"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/lease"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// HasPreviousRelease reports whether a process of release 4af4767 takes part in the slots of that name. Its provider
// knows no anchors.
func HasPreviousRelease(ctx context.Context, s *store.Store, slots string) (bool, error) {
	// A member whose lease has just ended may be about to come back.
	res, err := query(ctx, s, "members", `SELECT token FROM quorate_rwlock_holders WHERE name=? AND kind='r' AND deadline_us>?`,
		engine.Text("~"+slots), engine.Now(-time.Minute))
	if err != nil {
		return false, err
	}
	for i := range res.Len() {
		token, _ := res.Fields(i, 1)[0].Text()
		if !strings.Contains(token, "+"+lease.KnowsAnchors) {
			return true, nil
		}
	}
	return false, nil
}
