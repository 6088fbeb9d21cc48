// Retagged is a program for a test, which builds it with the newest release. It takes an engine and an address. Each line of
// its input is a command, an id or a definition, and an address, and the answer is "ok", "taken" or an error.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

type untagged struct{ Email string }

type tagged struct {
	Email string `json:"email"`
}

func main() {
	ctx := context.Background()
	source := map[string]engine.Source{
		"sqlite": sqlite.File(os.Args[2]), "rqlite": client.Cluster([]string{os.Args[2]}), "postgres": postgres.Server(os.Args[2]),
	}[os.Args[1]]
	s, err := actor.Open(ctx, source)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("open")
	for {
		var command, name, email string
		if _, err := fmt.Scanln(&command, &name, &email); err != nil {
			return
		}
		switch command {
		case "declare":
			err = actor.RecordsOf[tagged](s, name).EnsureUnique(ctx, "email")
		case "untagged":
			_, err = actor.RecordsOf[untagged](s, "user").Save(ctx, actor.Record[untagged]{ID: name, Value: untagged{email}}).Await(ctx)
		case "tagged":
			_, err = actor.RecordsOf[tagged](s, "user").Save(ctx, actor.Record[tagged]{ID: name, Value: tagged{email}}).Await(ctx)
		case "find":
			_, err = actor.RecordsOf[tagged](s, "user").LoadBy(ctx, "email", email).Await(ctx)
		}
		switch {
		case err == nil:
			fmt.Println("ok")
		case errors.Is(err, store.ErrTaken):
			fmt.Println("taken")
		default:
			fmt.Printf("%q\n", err)
		}
	}
}
