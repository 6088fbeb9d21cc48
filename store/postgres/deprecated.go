package postgres

import "time"

// These are the default values of [WithMaxConns], [WithMaxLifetime] and [WithRetryTimeout].
//
// Deprecated: Leave the option out, or pass zero.
const (
	DefaultMaxConns    = 16
	DefaultMaxLifetime = 30 * time.Minute
	DefaultRetryLimit  = 30 * time.Second
)

// WithRetryLimit is the former name of WithRetryTimeout.
//
// Deprecated: Use [WithRetryTimeout].
func WithRetryLimit(d time.Duration) Option { return WithRetryTimeout(d) }
