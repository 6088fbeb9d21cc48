package client

import (
	"cmp"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// The defaults of the options.
//
// Deprecated: Leave the option out, or pass zero.
const (
	DefaultMaxConns        = 32
	DefaultAttemptTimeout  = 10 * time.Second
	DefaultMaxResponse     = 256 << 20
	DefaultConnectTries    = 30
	DefaultConnectInterval = time.Second
)

// ErrInvalidURL matches the error for an unusable node URL, and for any other invalid input.
//
// Deprecated: Use [engine.ErrInvalid].
var ErrInvalidURL = engine.ErrInvalid

// ErrUnbindable matches the error for a statement that cannot be sent unchanged, and for any
// other invalid input.
//
// Deprecated: Use [engine.ErrInvalid].
var ErrUnbindable = engine.ErrInvalid

// WithConnectRetry sets how often [Open] tries to connect, and at which interval. An interval
// of zero means no pause.
//
// Deprecated: Use [WithConnectAttempts] and [WithConnectInterval].
func WithConnectRetry(tries int, interval time.Duration) Option {
	return func(o *options) { o.connectAttempts, o.connectInterval = tries, cmp.Or(interval, time.Nanosecond) }
}
