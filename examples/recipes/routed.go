package recipes

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// DefineTranscoder is for the hosts that have a GPU. A definition runs only in the processes that define it.
func DefineTranscoder(f *fleet.Fleet, transcode func(context.Context, string) (string, error)) {
	fleet.Job(f, "transcode", transcode, fleet.WithConcurrency(1))
}

// DefineUploads is for all other hosts. Its workflow knows the job by name, and holds no worker while it waits for it.
func DefineUploads(f *fleet.Fleet) *fleet.Method[string, string] {
	transcode := fleet.NewMethod[string, string](f, "transcode", fleet.Start)
	return flow.Define(f, "upload", func(r *flow.Run, video string) (string, error) {
		return flow.Spawn(r, "transcode", transcode, video).Await()
	}, flow.WithVersion(1))
}
