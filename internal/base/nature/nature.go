// Package nature tells what sort of database an engine is. Engines that were written before those traits existed, and
// their wrappers, tell it by their name.
package nature

import (
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store/engine"
)

// IsEmbedded is [engine.Traits.Embedded], or the name that implies it.
func IsEmbedded(t engine.Traits) bool { return t.Embedded || t.Name == "sqlite" }

// IsReplicated is [engine.Traits.Replicated], or the name that implies it.
func IsReplicated(t engine.Traits) bool { return t.Replicated || t.Name == "rqlite" }

// CanLoseResponses reports whether a request may be applied although its sender never learns that. Only an engine that
// says that it is embedded is trusted not to lose a response.
func CanLoseResponses(t engine.Traits) bool { return !IsEmbedded(t) || IsReplicated(t) }

// MayDuplicateRequests reports whether a request may arrive twice unknown to its sender, as one over HTTP may. Our engine
// for PostgreSQL is known not to, because it sends each request over one session.
func MayDuplicateRequests(t engine.Traits) bool { return CanLoseResponses(t) && t.Name != "postgres" }

// Interleaves reports whether transactions write side by side, so that a row may become visible after one with a higher
// number. Otherwise one transaction at a time holds the write lock.
func Interleaves(t engine.Traits) bool { return t.Dialect == engine.PostgreSQL }

// MayHaveStandby reports whether a read may see a commit that a failover to a synchronous standby would lose.
func MayHaveStandby(t engine.Traits) bool { return t.Dialect == engine.PostgreSQL }

// ReadCosts describes the ways in which an engine's reads compete with its writes.
type ReadCosts struct {
	// AreRateLimited is set if reads and writes share a limit on requests per second.
	AreRateLimited bool
}

// ReadCostsOf returns the costs that an engine declares in a hidden field, or else the zero value.
func ReadCostsOf(eng engine.Engine) ReadCosts {
	if holder, ok := eng.(hidden.Holder[ReadCosts]); ok {
		return *hidden.Of(holder)
	}
	return ReadCosts{}
}
