package store_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

func TestDeprecatedNames(t *testing.T) {
	ctx := t.Context()
	s, err := store.Open(ctx, sqlite.File(":memory:"), store.WithUpdateAttempts(2))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	e := store.NewExecution("order")
	if _, err := s.Commit(ctx, &store.Commit{Execution: e}); err != nil {
		t.Fatal(err)
	}
	attempts := 0
	_, err = s.Update(ctx, e.ID, func(*store.Commit) error {
		if attempts++; attempts > 2 {
			return store.ErrSkip
		}
		_, err := store.Update(ctx, s, e.ID, func(*store.Commit) error { return nil }) // comes first
		return err
	})
	testkit.WantErr(t, err, store.ErrConflict)
	if attempts != 2 || s.Counters().Conflicts != 2 {
		t.Errorf("%d attempts, %+v", attempts, s.Counters())
	}
	if _, err := store.Update(ctx, s, e.ID, func(*store.Commit) error { return store.ErrSkip }); err != nil {
		t.Errorf("skipped: %v", err)
	}
	_, err = store.New(ctx, s.Engine(), store.WithUpdateAttempts(-1))
	testkit.WantErr(t, err, store.ErrInvalid)

	if r, err := s.PrepareLoadForEvent("a", "b"); err != nil || r.ID() != "a" || r.Event() != "b" {
		t.Errorf("read %+v, %v", r, err)
	}
	if at := time.Unix(-2, 5e8); store.EpochSeconds(at) != -1.5 || !store.EpochTime(-1.5).Equal(at) {
		t.Errorf("%v, %v", store.EpochSeconds(at), store.EpochTime(-1.5))
	}
}
