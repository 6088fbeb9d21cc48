//go:build extra

package bubble

import (
	"context"
	"testing"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

// spy notes the value that a request's context has for the spy itself.
type spy struct {
	engine.Engine
	seen any
}

func (s *spy) Close() error { return nil }

func (s *spy) Exec(ctx context.Context, _ []engine.Statement) ([]engine.Result, error) {
	s.seen = ctx.Value(s)
	return nil, nil
}

func TestOutsidePassesContextValuesOn(t *testing.T) {
	s := new(spy)
	source := Outside(t, func(context.Context) (engine.Engine, error) { return s, nil })
	faketime.Test(t, func(t *testing.T) {
		eng, err := source(t.Context())
		if err == nil {
			_, err = eng.Exec(context.WithValue(t.Context(), s, "value"), nil)
		}
		if err != nil || s.seen != "value" {
			t.Errorf("the engine saw %v: %v", s.seen, err)
		}
	})
}
