package actor_test

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// A session ends after half an hour without a request.
func ExampleRecord_expiry() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Session struct{ User string }
	const idleTimeout = 30 * time.Minute
	sessions := actor.RecordsOf[Session](s, "session")

	logIn := func(user string) (string, error) {
		token := rand.Text()
		_, err := sessions.Save(ctx, actor.Record[Session]{
			ID:        "session/" + token,
			Value:     Session{User: user},
			ExpiresAt: time.Now().Add(idleTimeout),
		}).Await(ctx)
		return token, err
	}
	errLoggedOut := errors.New("logged out")
	userOf := func(token string) (string, error) {
		session, err := sessions.Load(ctx, "session/"+token).Await(ctx)
		if errors.Is(err, store.ErrNotFound) { // unknown, removed or expired
			return "", errLoggedOut
		}
		return session.Value.User, err
	}
	extend := func(token string) (Session, error) {
		return sessions.Update(ctx, "session/"+token, func(_ *Session, c *store.Commit) error {
			if time.Until(c.Execution.ExpiresAt) > idleTimeout-time.Minute {
				return store.ErrSkip // at most one write a minute
			}
			c.Execution.ExpiresAt = time.Now().Add(idleTimeout)
			return nil
		}).Await(ctx)
	}

	token, err := logIn("ann")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(userOf(token))
	fmt.Println(extend(token))
	_, err = userOf("unknown")
	fmt.Println(err)
	// Output:
	// ann <nil>
	// {ann} <nil>
	// logged out
}
