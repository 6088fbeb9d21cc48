//go:build extra

package main

import (
	"os"
	"strings"
	"testing"

	"github.com/quorate/quorate/client/rqlitetest"
)

func TestCommitsShareRequests(t *testing.T) {
	c := rqlitetest.Start(t)
	defer func(args []string) { os.Args = args }(os.Args)
	os.Args = []string{"futures", strings.Join(c.URLs(), ",")}
	main()
	rows, err := c.SQL(t.Context(), "SELECT count(*) FROM executions")
	if err != nil || rows[0][0] != int64(10_000) {
		t.Errorf("%v executions: %v", rows, err)
	}
	rows, err = c.SQL(t.Context(), `SELECT id FROM executions WHERE data LIKE '%{"Item":"tea","Quantity":2}%'`)
	if err != nil || len(rows) != 1 {
		t.Errorf("the updated orders are %v: %v", rows, err)
	}
	if n := len(c.LogOf(rqlitetest.KindExecute)); n > 5000 {
		t.Errorf("%d requests", n)
	}
}
