//go:build extra

package cli

import (
	"errors"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// firstBatch returns the position of a watch's first batch.
func firstBatch(t *testing.T, eng engine.Engine, after actor.Position) (actor.Position, error) {
	st, err := store.New(t.Context(), eng)
	if err != nil {
		return "", err
	}
	defer st.Close()
	s, err := actor.New(st)
	if err != nil {
		return "", err
	}
	defer s.Close(t.Context())
	for changes, err := range actor.RecordsOf[struct{}](s, "device").Watch(t.Context(), after) {
		return changes.Position, err
	}
	return "", errors.New("no batch")
}

func TestMigrateWatchesAndACopyLosesPositions(t *testing.T) {
	testkit.Slow(t)
	compat.EachEngine(t, func(t *testing.T, name string) {
		db, target := compat.NewDatabase(t, name), compat.NewDatabase(t, "sqlite")
		expectOutput(t, db.Address, "migrate -watch=", 2, "empty")
		expectOutput(t, db.Address, "migrate -down -watch device", 2, "-down")
		expectOutput(t, db.Address, "migrate -unwatch device", 0, `"device" was not watched`)
		expectOutput(t, db.Address, "migrate -watch device -watch flag", 0, "up to date")
		expectOutput(t, db.Address, "migrate -unwatch devise", 0, `"devise" was not watched`)
		eng := db.Open(t)
		if watched, err := declared.Watch.Definitions(t.Context(), eng); len(watched) != 2 || !watched[0].HasTriggers {
			t.Errorf("watched are %v: %v", watched, err)
		}
		position, err := firstBatch(t, eng, "")
		if err != nil {
			t.Fatal(err)
		}
		expectOutput(t, db.Address, "check", 0, "ok")

		expectOutput(t, db.Address, "copy "+target.Address, 0, "complete and verified")
		_, err = firstBatch(t, target.Open(t), position)
		testkit.WantErr(t, err, store.ErrPositionLost)

		expectOutput(t, db.Address, "migrate -unwatch flag", 0, "up to date")
		if _, err := firstBatch(t, eng, position); err != nil {
			t.Error(err)
		}
		expectOutput(t, db.Address, "migrate -unwatch device", 0, "up to date")
		_, err = firstBatch(t, eng, position)
		testkit.WantErr(t, err, store.ErrPositionLost)
	})
}
