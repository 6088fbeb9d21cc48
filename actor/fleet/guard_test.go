package fleet_test

import (
	"context"
	"fmt"
	"runtime"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

type apiError struct{ cause error }

func (e *apiError) Error() string { return e.cause.Error() }

func (e *apiError) Unwrap() error { return e.cause }

type panicky struct{ fleet.NoObserver }

func (panicky) Begin(context.Context, fleet.Handling) context.Context { panic("begin") }

func (panicky) End(context.Context, fleet.Handling) { panic("end") }

func (panicky) Failed(fleet.Handling, bool) { panic("failed") }

func (panicky) Traceparent(context.Context) string { panic("span") }

// However the application's code goes wrong, it is a failed attempt.
func TestApplicationCodeIsGuarded(t *testing.T) {
	testkit.Slow(t)
	var nothing *apiError
	for name, fail := range map[string]func() error{
		"nil pointer":         func() error { return nothing },
		"wrapped nil pointer": func() error { return fmt.Errorf("call: %w", nothing) },
		"panic with it":       func() error { panic(nothing) },
		"Goexit":              func() error { runtime.Goexit(); return nil },
	} {
		t.Run(name, func(t *testing.T) {
			onSQLite(t, func(t *testing.T, eng engine.Engine) {
				process(t, storeOn(t, eng), func(f *fleet.Fleet) {
					handling(func(_ context.Context, s *fleet.Step[order]) error {
						if s.Publish("mail", nil); s.ID == "0" {
							return fail()
						}
						return nil
					})(f)
					f.Publisher("mail", func(context.Context, []fleet.Message) error { return fail() }, fleet.WithMaxAttempts(2))
				}, fleet.WithMaxAttempts(2), fleet.WithObserver(panicky{}))
				sendAll(t, eng, 2, "go")
				time.Sleep(5 * time.Second)
				if parked, err := fleetOn(t, eng).Parked(t.Context(), 0, 0); len(parked) != 2 || parked[0].Attempts != 2 || parked[1].Attempts != 2 {
					t.Errorf("parked are %+v, %v", parked, err)
				}
			})
		})
	}
}
