package postgres

import (
	"errors"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestAnIndexThatAnotherSessionChangesMayBeTriedAgain(t *testing.T) {
	e := open(t, schema(t))
	exec(t, e, put("a", 1))
	// A build fails with these before it waits for the transactions of other tests.
	for code, again := range map[string]bool{"40P01": true, "XX000": true, "53100": false} {
		if err := e.Define(t.Context(), []string{`CREATE OR REPLACE FUNCTION fail() RETURNS int LANGUAGE plpgsql IMMUTABLE AS $$BEGIN RAISE SQLSTATE '` + code + `'; END$$`}); err != nil {
			t.Fatal(err)
		}
		err := e.Define(t.Context(), []string{"CREATE INDEX CONCURRENTLY i" + code + " ON t((v+fail()))"})
		if errors.Is(err, engine.ErrLocked) != again || !errors.Is(err, engine.ErrOutcomeUnknown) {
			t.Errorf("%s: %v", code, err)
		}
	}
}
