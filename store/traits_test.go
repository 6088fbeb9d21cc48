package store_test

import (
	"database/sql"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// renamed is an engine with other traits.
type renamed struct {
	engine.Engine
	traits engine.Traits
}

func (e renamed) Traits() engine.Traits { return e.traits }

func TestAReplicatedEngineNeedsNoKnownName(t *testing.T) {
	eng, err := sqlite.Open(filepath.Join(t.TempDir(), "test.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer eng.Close()
	traits := eng.Traits()
	traits.Name, traits.Embedded, traits.Replicated = "other", false, true
	s, err := store.New(t.Context(), renamed{eng, traits})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := hidden.Of(s).SendAllTx(t.Context(), &sql.Tx{}, "", nil); err == nil || !strings.Contains(err.Error(), "use SendStatements") {
		t.Errorf("a send in the application's transaction: %v", err)
	}
}
