package main

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
)

// Image is the size of a picture.
type Image struct{ Width, Height int }

func defineResize(f *fleet.Fleet) *fleet.Method[Image, Image] {
	resize := fleet.Job(f, "resize", func(ctx context.Context, in Image) (Image, error) {
		return Image{in.Width / 10, in.Height / 10}, nil
	})
	return resize
}

func init() {
	demos["background"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		resize := defineResize(f)
		start()
		receipt, err := resize.Enqueue(ctx, Image{4000, 3000}, fleet.Once("upload-17")).Await(ctx)
		if err != nil {
			return err
		}
		fmt.Println("job", receipt.ID, "is a duplicate:", receipt.Duplicate)

		_, err = resize.Send(ctx, "photo/1", Image{4000, 3000}).Await(ctx)
		if err != nil {
			return err
		}
		thumb, err := resize.Call(ctx, "photo/1", Image{800, 600}).Await(ctx) // runs after the first
		fmt.Println("the second thumbnail is", thumb)
		return err
	}
}
