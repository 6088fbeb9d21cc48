// Bulk delivers 100,000 mails in bundles. Up to 500 travel as one job, whose commit writes a narrow row of the
// application's for each, and sends those that have failed on as ordinary jobs.
//
//	go run ./examples/bulk
//
// Bundles save the database an event and an execution for each mail. That pays only for jobs that take far less than a
// millisecond and seldom fail. Otherwise send ordinary jobs, since bundles give up much:
//
//   - A mail in a bundle cannot be listed, awaited, limited, delayed or cancelled by itself. Limits, middleware and
//     metrics see the bundle as one job, and a mail leaves no result but its row.
//   - A crash repeats each bundle that was running from its first mail: up to 500 deliveries for each, in place of one.
//   - A mail waits for those before it in its bundle, and gets its row only when the bundle ends. The rows of a bundle
//     that is cancelled midway are never written, although some of its mails were delivered.
//   - There is no order: bundles run side by side, and a mail that fails falls behind.
//   - A mail's first error is not kept, and it is tried again at once, even after fleet.Permanent or fleet.Again.
//   - A delivery in a bundle has no job's context: fleet.Current and fleet.Carried are empty, and fleet.Exec fails.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"log/slog"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func main() {
	ctx := context.Background()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	check(err)
	defer f.Close(ctx)
	db := f.Store().Sync().Engine()
	check(db.Define(ctx, []string{deliveredTable}))
	mailer := NewMailer(f, deliver)
	go f.Run(ctx)

	mails := newsletter(100_000)
	mails[41_500].To = ""
	check(mailer.Send(ctx, mails))
	for !isSettled(ctx, f) {
		time.Sleep(20 * time.Millisecond)
	}

	results, err := db.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT COUNT(*) AS n FROM delivered"}})
	check(err)
	delivered, _ := results[0].Row(0)[0].Int()
	fmt.Println(delivered, "mails are delivered")
	for _, number := range []string{"7", "41500"} {
		id := mailer.single.IDFor("", number)
		info, err := mailer.single.Info(ctx, id)
		check(err)
		fmt.Printf("%s has left its bundle, and is %s\n", id, info.State)
	}
}

func newsletter(readers int) []Mail {
	mails := make([]Mail, readers)
	for i := range mails {
		mails[i] = Mail{ID: int64(i), To: fmt.Sprintf("reader%d@example.com", i)}
	}
	return mails
}

// deliver stands in for a mail server, which turns one mail in a thousand away at its first try.
func deliver(ctx context.Context, mail Mail) error {
	isInBundle := fleet.Current(ctx).Definition != "mail"
	switch {
	case mail.To == "":
		return fleet.Permanent(errors.New("no address"))
	case mail.ID%1000 == 7 && isInBundle:
		return errors.New("the server is busy")
	}
	return nil
}

// isSettled reports whether each job has ended or is parked.
func isSettled(ctx context.Context, f *fleet.Fleet) bool {
	const unsettled = "SELECT id FROM quorate_jobs WHERE state IN ('scheduled','queued','running','retrying') LIMIT 1"
	results, err := f.Store().Sync().Engine().Query(ctx, engine.Linearizable, []engine.Statement{{SQL: unsettled}})
	check(err)
	return results[0].Len() == 0
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
