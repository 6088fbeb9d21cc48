package postgres

import (
	"testing"
	"time"
)

func TestDeprecatedNames(t *testing.T) {
	o, err := newOptions(nil)
	if err != nil || o.maxConns != DefaultMaxConns || o.maxLifetime != DefaultMaxLifetime || o.retryTimeout != DefaultRetryLimit {
		t.Errorf("defaults: %+v, %v", o, err)
	}
	if o, err := newOptions([]Option{WithRetryLimit(time.Minute)}); err != nil || o.retryTimeout != time.Minute {
		t.Errorf("WithRetryLimit: %+v, %v", o, err)
	}
}
