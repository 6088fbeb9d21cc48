package batcher

import (
	"context"
	"testing"
	"time"
)

func TestCloseAfterASignalFlushes(t *testing.T) {
	bubble(t, func(t *testing.T) {
		b := mustNew(t, Config[int]{MaxItems: 10, MaxPending: 300, Flush: func(context.Context, batch) { pass(time.Millisecond) }})
		for i := range 100 {
			mustSubmit(t, b, &ticket{Item: i})
		}
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		if err := b.Close(ended); err != nil {
			t.Error(err)
		}
	})
}
