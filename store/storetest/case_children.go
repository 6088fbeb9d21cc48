package storetest

import (
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/quorate/quorate/store"
)

// wantChildren fails unless the first page of q holds these ids.
func (e *env) wantChildren(q store.ChildQuery, want string) {
	e.Helper()
	rows, err := e.st.Children(e.ctx, q)
	e.must(err)
	got := ""
	for _, row := range rows {
		got += row.ID
	}
	if got != want {
		e.Errorf("%+v selects %q, want %q", q, got, want)
	}
}

var childCases = []storeCase{
	{promise: "rows of children are replaced by position, and found by id and by state", run: func(e *env) {
		rows := []store.ChildRow{{Position: 2, ID: "a"}, {Position: 1, ID: "b"}, {Position: 3, ID: "c"}}
		e.ok(e.Commit(e.ctx, &store.Commit{Execution: execution("y"), Children: rows}))
		x := e.ok(e.Commit(e.ctx, &store.Commit{Execution: execution("x"), Children: rows})).Execution()
		x = e.ok(e.Commit(e.ctx, &store.Commit{Execution: x, Children: []store.ChildRow{rows[0], {Position: 2, ID: "a", Child: store.Child{Finished: true}}}})).Execution()
		e.wantChildren(store.ChildQuery{ParentID: "x"}, "bac")
		e.wantChildren(store.ChildQuery{ParentID: "x", Running: true}, "bc")
		e.wantChildren(store.ChildQuery{ParentID: "x", After: 1}, "ac")
		e.wantChildren(store.ChildQuery{ParentID: "x", IDs: []string{"a", "b", "z"}}, "ba")
		e.wantChildren(store.ChildQuery{ParentID: "x", IDs: []string{}}, "")
		for _, bad := range []store.ChildRow{{ID: "a"}, {Position: 1}} {
			if _, err := e.Commit(e.ctx, &store.Commit{Execution: x, Children: []store.ChildRow{bad}}); !errors.Is(err, store.ErrInvalid) {
				e.Errorf("%+v: %v", bad, err)
			}
		}
	}},
	{promise: "a commit that loses beside others leaves no rows of children", run: func(e *env) {
		for n := 0; n < 10; n += 2 {
			e.create(fmt.Sprint(n))
		}
		var all sync.WaitGroup
		for n := range 10 {
			all.Go(func() {
				_, err := e.Commit(e.ctx, &store.Commit{Execution: execution(fmt.Sprint(n)), Children: []store.ChildRow{{Position: 1, ID: "a"}}})
				if errors.Is(err, store.ErrConflict) != (n%2 == 0) {
					e.Errorf("commit %d: %v", n, err)
				}
			})
		}
		all.Wait()
		for n := range 10 {
			e.wantChildren(store.ChildQuery{ParentID: fmt.Sprint(n)}, strings.Repeat("a", n%2))
		}
	}},
}
