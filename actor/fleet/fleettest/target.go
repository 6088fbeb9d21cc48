package fleettest

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// Target is a fake destination for published messages, such as a mail server. It records the messages that it
// receives. M is the type of their data. Register the Target's Publish method as the publisher. The zero value is
// ready to use.
type Target[M any] struct {
	mu       sync.Mutex
	failure  error
	messages []M
}

// Publish records messages. It is a [fleet.Publisher].
func (t *Target[M]) Publish(_ context.Context, messages []fleet.Message) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.failure != nil {
		return t.failure
	}
	got := make([]M, len(messages))
	for i, m := range messages {
		if err := strictjson.Unmarshal(m.Data.Raw(), &got[i]); err != nil {
			return fmt.Errorf("message %s: %w", m.ID, err)
		}
	}
	t.messages = append(t.messages, got...)
	return nil
}

// Fail makes Publish return err from now on. After Fail(nil), Publish succeeds again. With the default backoff, the
// fleet retries the failed messages within 5 minutes of fake time.
func (t *Target[M]) Fail(err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.failure = err
}

// Messages returns what was published, in order.
func (t *Target[M]) Messages() []M {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.messages)
}
