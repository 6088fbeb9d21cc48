package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/replies"
	"github.com/quorate/quorate/internal/retry"
)

// expireReplies removes old replies until ctx ends, if this process has to do with calls.
func (f *Fleet) expireReplies(ctx context.Context) {
	var news process.News
	for ok := true; ok; ok = retry.Sleep(ctx, purgeInterval) {
		if !f.process.Answers.Load() {
			continue
		}
		if err := replies.Sweep(ctx, f.store.Sync()); err != nil && ctx.Err() == nil && news.IsNews("replies") {
			f.options.log.Warn("fleet: expired replies cannot be removed", "error", err)
		}
	}
}
