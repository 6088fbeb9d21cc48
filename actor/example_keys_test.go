package actor_test

import (
	"context"
	"errors"
	"fmt"
	"log"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

type User struct {
	Email string `json:"email"`
	Team  string `json:"team"`
}

var errAddressInUse = errors.New("the address is in use")

func ExampleRecords_EnsureUnique() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	users := actor.RecordsOf[User](s, "user")
	if err := users.EnsureUnique(ctx, "email"); err != nil {
		log.Fatal(err)
	}
	signUp := func(email string) error {
		_, err := users.Save(ctx, actor.Record[User]{Value: User{Email: email}}).Await(ctx)
		if errors.Is(err, store.ErrTaken) {
			return errAddressInUse
		}
		return err
	}
	fmt.Println(signUp("ann@example.com"), signUp("ann@example.com"))

	user, err := users.LoadBy(ctx, "email", "ann@example.com").Await(ctx)
	fmt.Println(user.Value.Email, err)
	// Output:
	// <nil> the address is in use
	// ann@example.com <nil>
}

func ExampleRecords_Where() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Session struct{ UserID string }
	sessions := actor.RecordsOf[Session](s, "session")
	if err := sessions.EnsureIndex(ctx, "UserID"); err != nil {
		log.Fatal(err)
	}
	logOutEverywhere := func(userID string) error {
		for session, err := range sessions.All(ctx, sessions.Where("UserID", userID)) {
			if err == nil {
				_, err = sessions.Remove(ctx, session.ID).Await(ctx)
			}
			if err != nil && !errors.Is(err, store.ErrNotFound) {
				return err
			}
		}
		return nil
	}

	for _, userID := range []string{"ann", "ann", "bob"} {
		if _, err := sessions.Save(ctx, actor.Record[Session]{Value: Session{userID}}).Await(ctx); err != nil {
			log.Fatal(err)
		}
	}
	fmt.Println(logOutEverywhere("ann"))
	fmt.Println(s.Count(ctx, store.ListQuery{DefinitionID: "session"}).Await(ctx))
	// Output:
	// <nil>
	// 1 <nil>
}

// An invitation finds the user with an address, or creates one.
func ExampleTxRecords_LoadBy() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	users := actor.RecordsOf[User](s, "user")
	if err := users.EnsureUnique(ctx, "email"); err != nil {
		log.Fatal(err)
	}
	invite := func(email, team string) error {
		newID := store.NewID()
		_, err := s.Transact(ctx, func(tx *actor.Tx) error {
			user, err := users.In(tx).LoadBy("email", email)
			if errors.Is(err, store.ErrNotFound) {
				user.ID = newID
			} else if err != nil {
				return err
			}
			return users.In(tx).Upsert(user.ID, func(u *User, _ *store.Commit) error {
				u.Email, u.Team = email, team
				return nil
			})
		}, newID).Await(ctx)
		return err
	}
	fmt.Println(invite("ann@example.com", "red"), invite("ann@example.com", "blue"))
	user, err := users.LoadBy(ctx, "email", "ann@example.com").Await(ctx)
	fmt.Println(user.Value.Team, err)
	// Output:
	// <nil> <nil>
	// blue <nil>
}
