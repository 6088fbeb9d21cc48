package process

import "context"

type requestKey struct{}

// WithRequest returns a context that describes the request for which an event with a Once key is sent: see RequestKey
// in package plan. It travels in the context because package fleethttp can send only with the public methods.
func WithRequest(ctx context.Context, digests ...string) context.Context {
	return context.WithValue(ctx, requestKey{}, digests)
}

// RequestIn returns the digests of [WithRequest], or nil.
func RequestIn(ctx context.Context) []string {
	digests, _ := ctx.Value(requestKey{}).([]string)
	return digests
}
