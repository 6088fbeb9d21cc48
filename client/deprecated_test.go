package client

import (
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestDeprecatedNames(t *testing.T) {
	o, err := newOptions(nil)
	if err != nil || o.maxConns != DefaultMaxConns || o.attemptTimeout != DefaultAttemptTimeout || o.maxResponse != DefaultMaxResponse ||
		o.connectAttempts != DefaultConnectTries || o.connectInterval != DefaultConnectInterval {
		t.Errorf("defaults: %+v, %v", o, err)
	}
	for given, want := range map[time.Duration]time.Duration{0: time.Nanosecond, time.Minute: time.Minute} {
		if o, err := newOptions([]Option{WithConnectRetry(3, given)}); err != nil || o.connectAttempts != 3 || o.connectInterval != want {
			t.Errorf("WithConnectRetry(3, %v): %+v, %v", given, o, err)
		}
	}
	_, err = Open(t.Context(), nil, WithDialContext(testkit.DialOnly(t)))
	testkit.WantErr(t, err, ErrInvalidURL, ErrUnbindable)
}
