package actor_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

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
	if err := users.EnsureUnique(ctx, "lower(email)"); err != nil {
		log.Fatal(err)
	}
	signUp := func(email string) error {
		_, err := users.Save(ctx, actor.Record[User]{Value: User{Email: email}}).Await(ctx)
		if errors.Is(err, store.ErrTaken) {
			return errAddressInUse
		}
		return err
	}
	fmt.Println(signUp("ann@example.com"), signUp("Ann@example.com"))

	user, err := users.LoadBy(ctx, "lower(email)", "ann@example.com").Await(ctx)
	fmt.Println(user.Value.Email, err)
	// Output:
	// <nil> the address is in use
	// ann@example.com <nil>
}

func ExampleRecords_Where() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Order struct {
		Customer string    `json:"customer"`
		Placed   time.Time `json:"placed"`
	}
	const byCustomer = "customer, placed desc"
	orders := actor.RecordsOf[Order](s, "order")
	if err := orders.EnsureIndex(ctx, byCustomer); err != nil {
		log.Fatal(err)
	}

	march := time.Date(2027, time.March, 1, 0, 0, 0, 0, time.UTC)
	april, cursor := march.AddDate(0, 1, 0), ""
	for _, order := range []Order{{"ann", march}, {"ann", march.AddDate(0, 0, 9)}, {"ann", april}, {"bob", march}} {
		if _, err := orders.Save(ctx, actor.Record[Order]{Value: order}).Await(ctx); err != nil {
			log.Fatal(err)
		}
	}

	q := orders.Where(byCustomer, "ann") // Ann's orders, newest first
	q.From, q.Before = march, april      // march <= placed < april; nil is no bound
	q.Limit, q.Cursor = 20, cursor       // the previous page's Next, or ""
	page, err := orders.List(ctx, q).Await(ctx)
	if err != nil {
		log.Fatal(err)
	}
	for _, order := range page.Items {
		fmt.Println(order.Value.Placed.Format(time.DateOnly))
	}
	// Output:
	// 2027-03-10
	// 2027-03-01
}

func ExampleRecords_RemoveAll() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	type Session struct{ UserID string }
	sessions, userID := actor.RecordsOf[Session](s, "session"), "ann"
	if err := sessions.EnsureIndex(ctx, "UserID"); err != nil {
		log.Fatal(err)
	}
	for _, user := range []string{"ann", "ann", "bob"} {
		if _, err := sessions.Save(ctx, actor.Record[Session]{Value: Session{user}}).Await(ctx); err != nil {
			log.Fatal(err)
		}
	}

	removed, err := sessions.RemoveAll(ctx, sessions.Where("UserID", userID))
	fmt.Println(removed, err)
	fmt.Println(sessions.Count(ctx, store.ListQuery{}).Await(ctx))
	// Output:
	// 2 <nil>
	// 1 <nil>
}

// An invitation finds the user with an address, or creates one.
func ExampleTxRecords_LoadBy() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	users := actor.RecordsOf[User](s, "user")
	if err := users.EnsureUnique(ctx, "lower(email)"); err != nil {
		log.Fatal(err)
	}
	invite := func(email, team string) error {
		newID := store.NewID()
		_, err := s.Transact(ctx, func(tx *actor.Tx) error {
			user, err := users.In(tx).LoadBy("lower(email)", email)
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
	user, err := users.LoadBy(ctx, "lower(email)", "ann@example.com").Await(ctx)
	fmt.Println(user.Value.Team, err)
	// Output:
	// <nil> <nil>
	// blue <nil>
}
