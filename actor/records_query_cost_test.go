package actor

import (
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/store"
)

func TestAListScreenTakesOnePage(t *testing.T) {
	withDistantBank(t, 0, func(b distantBank) {
		const byDate, byScore, byTitle = "project, created desc", "score desc", "project, lower(title)"
		ctx, issues, began := b.Context(), RecordsOf[issue](b.s, "issue"), time.Now()
		for _, err := range []error{issues.EnsureIndex(ctx, byDate), issues.EnsureIndex(ctx, byScore), issues.EnsureUnique(ctx, byTitle)} {
			if err != nil {
				b.Fatal(err)
			}
		}
		const all = 5000
		inParallel(all, func(i int) {
			value := issue{Project: "p", Title: fmt.Sprint("Issue ", i), Score: float64(i), Created: began.AddDate(0, 0, -i)}
			await(b, issues.Save(ctx, Record[issue]{Value: value}))
		})
		month := issues.Where(byDate, "p")
		month.From, month.Before = began.AddDate(0, 0, -40), began.AddDate(0, 0, -10)
		best := issues.Where(byScore)
		best.Limit = 10
		for want, q := range map[int]store.ListQuery{100: issues.Where(byDate, "p"), 30: month, 10: best, 1: issues.Where(byTitle, "p", "ISSUE 7")} {
			b.wantCheap(fmt.Sprint("a page of ", want), 1, 2, time.Second, func(int) {
				if page := await(b, issues.List(ctx, q)); len(page.Items) != want {
					b.Errorf("got %d records, want %d", len(page.Items), want)
				}
			})
		}
		b.wantCheap("removing 5,000 records", 1, 200, 10*time.Second, func(int) {
			if n, err := issues.RemoveAll(ctx, issues.Where(byDate, "p")); n != all || err != nil {
				b.Errorf("removed %d: %v", n, err)
			}
		})
	})
}
