package client_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store/engine"
)

// Only gorqlite knows the structured form of a statement's error.
func TestGorqliteReadsTheAnswerToDefine(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, rqlitetest.Respond(200, "application/json", `{"results":[{"error_v2":{"message":"refused"}}]}`))
		wantKinds(t, e.Define(within(t, time.Second), []string{schema}), engine.ErrOutcomeUnknown, engine.ErrProtocol)
	})
}
