package main

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// heights are those of a video's renditions.
var heights = []int{1080, 720, 360}

// Rendition is a video in one size.
type Rendition struct {
	File   string
	Height int
}

// Progress is what a video's progress bar shows.
type Progress struct{ Done, Total int }

// Encoder makes a rendition, and returns its file. It stops when ctx ends, and may be called again for the same rendition.
type Encoder func(ctx context.Context, r Rendition) (string, error)

// define adds the work to the fleet of a machine that encodes.
func define(f *fleet.Fleet, encoder Encoder) {
	encode := fleet.Job(f, "encode", encoder,
		fleet.WithConcurrency(2), // on each machine
		fleet.WithTimeout(2*time.Hour),
		fleet.WithMaxAttempts(3),
		fleet.WithoutParking()) // a broken file fails its video, and does not wait for an operator

	flow.Define(f, "video", func(r *flow.Run, file string) ([]string, error) {
		progress := Progress{Total: len(heights)}
		r.Show(&progress)

		var renditions []*flow.Future[string]
		for _, height := range heights {
			renditions = append(renditions, flow.Spawn(r, fmt.Sprint(height, "p"), encode, Rendition{file, height}))
		}
		for _, rendition := range flow.AsTheyEnd(r, "encoded", renditions...) {
			if _, err := rendition.Await(); err != nil {
				return nil, err // that cancels the other renditions
			}
			progress.Done++
		}
		return flow.All(renditions...)
	}, flow.WithVersion(1))
}
