package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// Behind a load balancer, or during a network fault, the client may be unable to reach the leader's advertised address.
// It then uses another address as a gateway: it omits the parameter "redirect", so that the receiving node forwards
// each request to the leader. receipt.go explains what that means for writes.

// probeGateway returns nil if the gateway can forward a query to the leader.
func (c *cluster) probeGateway(ctx context.Context, gateway *node) *failure {
	f := c.probeLeader(ctx, gateway)
	if f != nil {
		f.adjustForForwarding()
		f.outcome = engine.NotApplied
		f.err = fmt.Errorf("the leader is not known to be reachable at its advertised address, and forwarding to it failed: %w", f.err)
	}
	return f
}

// withoutRedirect returns a query string that lets a follower forward the request.
func withoutRedirect(query string) string {
	return strings.Join(slices.DeleteFunc(strings.Split(query, "&"), func(p string) bool { return p == "redirect" }), "&")
}

// adjustForForwarding corrects the failure of a request that a follower may have forwarded. The follower resends a
// request when its connection to the leader fails, and reports only the last error. So a transient error does not prove
// that the request was not applied.
func (f *failure) adjustForForwarding() {
	serverErr, ok := errors.AsType[*ServerError](f.err)
	if !ok || serverErr.Status != http.StatusOK {
		return
	}
	if serverErr.Message == "read protobuf length: EOF" {
		f.err = fmt.Errorf("%w (the leader went away, or the response holds text that is not UTF-8, which rqlite cannot forward)", f.err)
	}
	if f.reason == nil && f.outcome == engine.Unknown {
		f.reason, f.isTransient = engine.ErrUnavailable, true
	}
	if f.isTransient {
		f.outcome = engine.Unknown
	}
}
