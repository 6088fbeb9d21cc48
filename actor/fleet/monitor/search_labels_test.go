//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// labelJobs leaves a parked and a failed job of each customer. Their inputs do not have its name.
func (p post) labelJobs() {
	customers := map[string]string{"1": "Ann Lee", "2": "Ann", "3": `Bo "B" <&>`}
	bounce := func(ctx context.Context, l letter) error {
		return errors.Join(fleet.Label(ctx, "customer", customers[l.To]), fleet.Permanent(errors.New(`mailbox full, host="mx one"`)))
	}
	harness.PlainJob(p.f.Fleet, "parks", bounce)
	harness.PlainJob(p.f.Fleet, "fails", bounce, fleet.WithoutParking())
	for number := range customers {
		p.send("parks", "p"+number, number)
		p.send("fails", "f"+number, number)
	}
}

func (p post) finds(searches map[string]string) {
	p.t.Helper()
	for search, want := range searches {
		if got := p.listed("?view=list&typed=1&q=" + url.QueryEscape(search)); got != want {
			p.t.Errorf("%.100s finds %q, not %q", search, got, want)
		}
	}
}

var searchesForLabels = map[string]string{
	`customer=Ann Lee`:           "f1 p1",
	`customer="Ann Lee"`:         "f1 p1",
	`customer=“Ann Lee” mailbox`: "f1 p1",
	`mailbox customer=Ann Lee`:   "f1 p1",
	`customer=Ann Lee mailbox`:   "f1 p1",
	`customer=Ann mailbox`:       "f2 p2",
	`customer="Ann"`:             "f2 p2",
	`customer=Bo "B" <&>`:        "f3 p3",
	`customer="Ann L"`:           "",
	`inbox customer=Ann Lee`:     "",
}

func TestALabelMayHaveSeveralWords(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.labelJobs()
		p.finds(searchesForLabels)
		p.finds(map[string]string{`host="mx one" parks`: "p1 p2 p3"})
		if got := p.listed("?view=executions&label=" + url.QueryEscape(`customer="Ann Lee"`)); got != "f1" {
			t.Errorf("the executions with the label are %q", got)
		}
	})
}

func TestALabelIsFoundBehindManyNewerJobs(t *testing.T) {
	testkit.Slow(t)
	atPost(t, func(t *testing.T, p post) {
		p.labelJobs()
		var sent []*actor.DoneFuture
		for i := range 11_000 {
			sent = append(sent, p.f.Fleet.Send(t.Context(), "parks", fmt.Sprint("later", i), fleet.Start, letter{}, fleet.At(time.Now().Add(time.Hour))))
		}
		_, err := actor.AwaitAll(t.Context(), sent...)
		harness.Must(t, err)
		p.finds(map[string]string{`mailbox customer=Ann Lee`: "f1 p1", `customer: Ann`: "f2 p2", `customer=Bo "B" <&>`: "f3 p3"})
	})
}

func TestALongErrorCanBePasted(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.failWithInput()
		long := "gateway: " + strings.Repeat(`to: "応答" of the bank, `, 200)
		p.send("parks", "a", long+"timed out")
		p.send("fails", "b", long+"rejected")
		p.finds(map[string]string{long + "timed out": "a", long + "rejected": "b", long: "a b", long + "lost": ""})
		wants(t, p.get("?search="+url.QueryEscape(long+"rejected")), `href="?id=b`)
	})
}
