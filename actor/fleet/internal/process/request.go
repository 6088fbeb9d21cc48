package process

import "context"

type requestKey struct{}

// WithRequest describes the request for which an event with a Once key is sent: see RequestKey in package plan. That travels in the
// context, since package fleethttp has only the public methods to send with.
func WithRequest(ctx context.Context, digests ...string) context.Context {
	return context.WithValue(ctx, requestKey{}, digests)
}

// RequestIn returns the digests of [WithRequest], or nil.
func RequestIn(ctx context.Context) []string {
	digests, _ := ctx.Value(requestKey{}).([]string)
	return digests
}
