package option

import (
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/store/engine"
)

func TestOptions(t *testing.T) {
	type options struct{ n int }
	type Option func(*options)
	var o options
	Apply(&o, []Option{nil, func(o *options) { o.n = 1 }, nil, func(o *options) { o.n++ }})
	if o.n != 2 {
		t.Errorf("%d after two options", o.n)
	}
	for in, want := range map[time.Duration]time.Duration{0: 5, 1: 1} {
		got := in
		if err := Default("x", &got, 5); err != nil || got != want {
			t.Errorf("%d became %d, %v", in, got, err)
		}
	}
	less := -1
	var invalid *engine.InvalidError
	if err := Default("WithX", &less, 5); !errors.As(err, &invalid) || invalid.Field != "WithX" {
		t.Errorf("a negative one: %v", err)
	}
}
