//go:build extra

package monitor_test

import (
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
)

var rowLink = regexp.MustCompile(`<th scope="row"><a href="([^"]*)"`)

// pageOf follows the link in the row of the list that has a text. It returns the address, and what the page says of that job.
func (c *courier) pageOf(text string) (address, own string) {
	c.t.Helper()
	address = html.UnescapeString(rowLink.FindStringSubmatch(c.get("?view=list&q=" + text))[1])
	own, _, _ = strings.Cut(c.get(address), "jobs of this id")
	return address, own
}

func TestARowOpensItsJobAndAButtonActsOnThat(t *testing.T) {
	withCourier(t, func(t *testing.T, c *courier) {
		c.deliver("d/1", consignment{To: "Oslo"})
		c.deliver("d/1", consignment{To: "Bergen"})
		for own, other := range map[string]string{"Oslo": "Bergen", "Bergen": "Oslo"} {
			_, page := c.pageOf(own)
			wants(t, page, "no road to "+own)
			lacks(t, page, other, `value="terminate"`, `value="suspend"`)
		}
		in, err := c.worker.Inspect(t.Context(), "d/1")
		if err != nil || !strings.Contains(in.Why, in.Job.Error) {
			t.Errorf("the job has the error %q, but the explanation is %q: %v", in.Job.Error, in.Why, err)
		}

		c.isRepaired.Store(true)
		address, page := c.pageOf("Bergen")
		c.press(formsWith(page, "Retry")[0], http.StatusSeeOther)
		c.await(address, "left in Bergen")
		c.awaitCount(1, fleet.JobParked)
		wants(t, c.get("?view=list&state=parked"), "Oslo")
	})
}

func TestEachJobOfAnIDCanBeDeletedAlone(t *testing.T) {
	withCourier(t, func(t *testing.T, c *courier) {
		c.isRepaired.Store(true)
		towns := []string{"Oslo", "Bergen", "Bodo", "Narvik", "Alta"}
		for i, town := range towns {
			c.isRepaired.Store(i < 3)
			c.deliver("d/1", consignment{To: town})
		}
		// These are the latest one that has finished, a parked one, an earlier one, and the rest.
		left := strings.Join(towns, " ")
		for _, town := range []string{"Bodo", "Alta", "Oslo", "Narvik", "Bergen"} {
			address, page := c.pageOf(town)
			question := c.press(c.formWith(page, "Delete"), http.StatusOK)
			wants(t, question, "Delete 1 job?", town)
			wants(t, c.press(c.formWith(question, ""), http.StatusSeeOther), "Deleted: 1 job.")
			left = strings.Replace(left, town, "", 1)
			wants(t, c.get("?view=list"), strings.Fields(left)...)
			lacks(t, c.get("?view=list"), town)
			lacks(t, c.load(address), `value="delete-rows"`)
		}
	})
}

func TestASecondConfirmationCountsNothingAndSaysWhy(t *testing.T) {
	for _, address := range []string{"?errors=all", "?view=list&state=parked"} {
		t.Run(address, func(t *testing.T) {
			withCourier(t, func(t *testing.T, c *courier) {
				c.deliver("d/1", consignment{To: "Oslo"})
				c.deliver("d/2", consignment{To: "Oslo"})
				c.await(address, "Retry all")
				other := newVisitor(t, c.eng)
				first := c.confirmation(c.formWith(c.get(address), "Retry all"))
				second := other.confirmation(other.formWith(other.get(address), "Retry all"))
				c.isRepaired.Store(true)
				c.press(first, http.StatusSeeOther)
				c.awaitCount(2, fleet.JobDone)
				wants(t, other.press(second, http.StatusSeeOther), "changed since you were asked: 2")
				if n := strings.Count(other.get("?view=audit"), "2 changed"); n != 1 {
					t.Errorf("the audit log counts the jobs %d times", n)
				}
			})
		})
	}
}

func TestBrowserRetriesOneOfTwoJobs(t *testing.T) {
	c := new(courier)
	o := browseByHand(t).at(t, c.define)
	c.desk = o.desk
	c.deliver("d/1", consignment{To: "Oslo"})
	c.deliver("d/1", consignment{To: "Bergen"})
	c.isRepaired.Store(true)
	o.open(o.site + "?view=list")
	o.follow("table.rows th[scope=row] a")
	o.picture("one-of-two-jobs")
	own, _, _ := strings.Cut(o.text(), "jobs of this id")
	wants(t, own, "no road to Bergen")
	lacks(t, own, "Oslo")
	o.click("Retry")
	c.awaitCount(1, fleet.JobDone)
	c.awaitCount(1, fleet.JobParked)
	o.refresh()
	o.shows("left in Bergen", "no road to Oslo")
}
