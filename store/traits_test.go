package store_test

import (
	"database/sql"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/testing/wire"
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

// Only what an engine says about itself shows whether it can lose a response. Its batch size does not.
func TestOnlyAnEmbeddedEngineSendsWithoutTokens(t *testing.T) {
	for _, rows := range []int{1, 64} {
		for _, isEmbedded := range []bool{false, true} {
			eng, err := sqlite.Open(":memory:")
			if err != nil {
				t.Fatal(err)
			}
			defer eng.Close()
			traits := eng.Traits()
			traits.Name, traits.Embedded, traits.RowsPerStatement = "other", isEmbedded, rows
			w := &wire.Wire{Engine: renamed{eng, traits}}
			s, err := store.New(t.Context(), w)
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			losesNext := !isEmbedded
			w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
				results, err := send()
				if !wire.Has(stmts, "send") {
					return results, err
				}
				if wire.Has(stmts, "sent") == isEmbedded {
					t.Errorf("%+v: the request has a token: %t", traits, isEmbedded)
				}
				if losesNext {
					losesNext = false
					return nil, wire.ErrLost
				}
				return results, err
			})
			send, err := s.PrepareSend(store.Send{DefinitionID: "d", ExecutionID: "a", Event: store.Event{ID: "e", Kind: "k"}})
			if err != nil {
				t.Fatal(err)
			}
			s.Apply(t.Context(), []*store.Write{send}, func(_ int, err error) {
				if err != nil {
					t.Error(err)
				}
			})
			stored, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT seq FROM quorate_inbox"}})
			if err != nil || stored[0].Len() != 1 {
				t.Errorf("%+v: the inbox has %v, %v, want one event", traits, stored, err)
			}
		}
	}
}
