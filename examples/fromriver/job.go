// Package fromriver has the recipes of docs/from-river.md, for services that move from River or asynq.
// It is a package to copy from. Its tests check each recipe, and the differences that the guide warns of.
package fromriver

import (
	"context"

	"github.com/quorate/quorate/actor/fleet"
)

// SignupArgs is the input of a job. It can be the struct that River or asynq encoded.
type SignupArgs struct {
	Email string `json:"email"`
}

// DefineSignup registers a job that creates an account, and then enqueues a welcome mail.
func DefineSignup(f *fleet.Fleet, createAccount func(ctx context.Context, email string) error) *fleet.Method[SignupArgs, struct{}] {
	welcome := fleet.NewMethod[SignupArgs, struct{}](f, "welcome", fleet.Start)
	signup := fleet.Job(f, "signup", func(ctx context.Context, args SignupArgs) (struct{}, error) {
		if err := createAccount(ctx, args.Email); err != nil {
			return struct{}{}, err
		}
		_, err := fleet.EnqueueTo(ctx, welcome, args)
		return struct{}{}, err
	})
	return signup
}
