package client

import (
	"cmp"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// These are the default values of the options for [Open].
//
// Deprecated: Leave the option out, or pass zero.
const (
	DefaultMaxConns        = 32
	DefaultAttemptTimeout  = 10 * time.Second
	DefaultMaxResponse     = 256 << 20
	DefaultConnectTries    = 30
	DefaultConnectInterval = time.Second
)

// ErrInvalidURL is an alias of [engine.ErrInvalid]. It matches any invalid input, not only URLs.
//
// Deprecated: Use [engine.ErrInvalid].
var ErrInvalidURL = engine.ErrInvalid

// ErrUnbindable is an alias of [engine.ErrInvalid]. It matches any invalid input, not only SQL
// statements that cannot be sent.
//
// Deprecated: Use [engine.ErrInvalid].
var ErrUnbindable = engine.ErrInvalid

// WithConnectRetry sets how many times [Open] tries to connect, and the interval between attempts.
// An interval of zero means no pause.
//
// Deprecated: Use [WithConnectAttempts] and [WithConnectInterval].
func WithConnectRetry(tries int, interval time.Duration) Option {
	return func(o *options) { o.connectAttempts, o.connectInterval = tries, cmp.Or(interval, time.Nanosecond) }
}
