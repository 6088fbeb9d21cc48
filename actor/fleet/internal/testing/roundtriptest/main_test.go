//go:build extra

package roundtriptest

import (
	"context"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var must = harness.Must

const roundTrip = 20 * time.Millisecond

// distant is an engine whose requests and responses each take half a round trip.
type distant struct{ engine.Engine }

func (d distant) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	time.Sleep(roundTrip / 2)
	defer time.Sleep(roundTrip / 2)
	return d.Engine.Exec(ctx, stmts)
}

func (d distant) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	time.Sleep(roundTrip / 2)
	defer time.Sleep(roundTrip / 2)
	return d.Engine.Query(ctx, level, stmts)
}

// distantNotifier delays notifications likewise.
type distantNotifier struct {
	distant
	near engine.Notifier
}

func (d distantNotifier) Notification(channel string) engine.Statement {
	return d.near.Notification(channel)
}

func (d distantNotifier) Listen(ctx context.Context, channel string, wake func()) error {
	return d.near.Listen(ctx, channel, func() { time.AfterFunc(roundTrip/2, wake) })
}

func farAway(eng engine.Engine) engine.Engine {
	if n, ok := eng.(engine.Notifier); ok {
		return distantNotifier{distant{eng}, n}
	}
	return distant{eng}
}

// settle lets fleets gain their slots and read the inbox.
func settle() { time.Sleep(10 * time.Second) }

// tripsSince returns how many round trips have passed.
func tripsSince(began time.Time) float64 { return float64(time.Since(began)) / float64(roundTrip) }
