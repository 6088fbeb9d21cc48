package appsql

import (
	"errors"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestMoreArgumentsThanTheEngineTakes(t *testing.T) {
	s := New("UPDATE t SET a=?,b=?", []any{1, 2})
	if _, err := s.Encode(&engine.Traits{MaxParams: 2}); err != nil {
		t.Error(err)
	}
	if _, err := s.Encode(&engine.Traits{MaxParams: 1}); !errors.Is(err, engine.ErrTooLarge) {
		t.Errorf("%v, want ErrTooLarge", err)
	}
}

func TestOnlyAReplicatedEngineRefusesWhatRqliteWouldChange(t *testing.T) {
	for _, s := range []Statement{New("UPDATE t SET a=randomblob(n)", nil), New("UPDATE t SET a=?", []any{"x'00'"})} {
		if _, err := s.Encode(&engine.Traits{MaxParams: 1}); err != nil {
			t.Errorf("%s: %v", s.SQL, err)
		}
		if _, err := s.Encode(&engine.Traits{MaxParams: 1, Replicated: true}); !errors.Is(err, engine.ErrInvalid) {
			t.Errorf("%s on a cluster: %v, want ErrInvalid", s.SQL, err)
		}
	}
}
