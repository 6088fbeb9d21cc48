//go:build extra

package monitor_test

import (
	"net/http"
	"testing"
)

func TestNothingIsEndedOrDeletedByAPrefixWithoutASeparator(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "customer/7/1", "bad")
		p.send("mail", "customer/70/1", "bad")
		for _, do := range []string{"cancel-list", "delete-list", "cancel", "terminate", "delete", "discard"} {
			for _, answer := range []string{"", confirmed()} {
				refusal := p.ask(form("/", "do="+do+"&prefix=customer/7"+answer), http.StatusBadRequest)
				wants(t, refusal.Body.String(), "does not end with a separator", `name="prefix" value="customer/7"`)
				lacks(t, refusal.Body.String(), "Bad Request")
			}
		}
		wants(t, p.question("do=retry-list&prefix=customer/7"), "Retry 2 jobs?")
		wants(t, p.question("do=delete-rows"+p.ticks("prefix=customer/7")), "Yes, delete 2 jobs")
		wants(t, p.question("do=delete-list&prefix=customer/7/"), "Yes, delete 1 job")
	})
}
