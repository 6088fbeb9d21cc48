package actor

import (
	"errors"
	"fmt"
	"runtime"
	"testing"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

const (
	importedUsers  = 1000
	duplicateEvery = 20
)

// importCalls each begin to store a member, and return a function that waits for the result.
var importCalls = map[string]func(t *testing.T, members *Records[member], id, email string) (wait func() error){
	"Save": func(t *testing.T, members *Records[member], id, email string) func() error {
		saved := members.Save(t.Context(), Record[member]{ID: id, Value: member{Email: email}})
		return func() error { return errOf(saved.Await(t.Context())) }
	},
	"Upsert": func(t *testing.T, members *Records[member], id, email string) func() error {
		upserted := members.Upsert(t.Context(), id, setEmail(email))
		return func() error { return errOf(upserted.Await(t.Context())) }
	},
}

func TestDuplicatesOfAnImportFailCheaply(t *testing.T) {
	testkit.Slow(t)
	// With several threads, the scheduler decides how many requests the first loads of the upserts take.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	const maxRequests = 40
	// Each returns the address of the duplicate i.
	duplicates := map[string]func(i int) string{
		"stored":         func(i int) string { return fmt.Sprint("old", i, "@x") },
		"next neighbour": func(i int) string { return fmt.Sprint(i+1, "@x") },
		"far away":       func(i int) string { return fmt.Sprint(importedUsers-1-i, "@x") },
		"one address":    func(int) string { return "1@x" },
	}
	for call, begin := range importCalls {
		for name, duplicate := range duplicates {
			t.Run(call+" "+name, func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					c, open := newCluster(t, rqlitetest.Latency(20*time.Millisecond, 0))
					s := open()
					defer mustClose(t, s)
					members := RecordsOf[member](s, "member")
					if err := members.EnsureUnique(t.Context(), "email"); err != nil {
						t.Fatal(err)
					}
					emails := make([]string, importedUsers)
					for i := range emails {
						emails[i] = fmt.Sprint(i, "@x")
						if i%duplicateEvery == 0 {
							emails[i] = duplicate(i)
							await(t, members.Save(t.Context(), Record[member]{Value: member{Email: fmt.Sprint("old", i, "@x")}}))
						}
					}
					requests := c.Inject(rqlitetest.Match{}, rqlitetest.Slow(0, 0))
					taken := importMembers(t, emails, func(id, email string) func() error { return begin(t, members, id, email) })
					t.Log(requests.Hits(), "requests")
					if n := requests.Hits(); n == 0 || n > maxRequests {
						t.Errorf("the import took %d requests", n)
					}
					const want = importedUsers / duplicateEvery
					stored := await(t, s.Count(t.Context(), store.ListQuery{}))
					if taken != want || stored.N != importedUsers {
						t.Errorf("%d addresses were taken, and %v members are stored", taken, stored)
					}
				})
			})
		}
	}
}

// importMembers returns how many of the addresses were taken.
func importMembers(t *testing.T, emails []string, begin func(id, email string) (wait func() error)) (taken int) {
	var waits []func() error
	for i, email := range emails {
		waits = append(waits, begin(fmt.Sprint("user/", i), email))
	}
	for _, wait := range waits {
		err := wait()
		if refusal, isTaken := errors.AsType[*store.TakenError](err); isTaken && refusal.Field == "email" {
			taken++
		} else if err != nil {
			t.Error(err)
		}
	}
	return taken
}

func TestEachWriteOfARefusedBatchGetsItsOwnResult(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){"member": withKeys(func(c keysCase) {
		ctx := c.Context()
		c.unique()
		await(c, c.s.Transact(ctx, c.assign("holder", "held@x", "keeper", "kept@x", "leaver", "left@x", "stale", "stale@x")))
		load := func(name, email string) Record[member] {
			record := await(c, c.members.Load(ctx, c.id(name)))
			record.Value.Email = email
			return record
		}
		fresh := func(name, email string) Record[member] {
			return Record[member]{ID: c.id(name), Value: member{Email: email}}
		}
		stale := load("stale", "held@x")
		await(c, c.rivals.Update(ctx, stale.ID, setEmail("stale@y")))
		expired := fresh("expired", "expired@x")
		expired.ExpiresAt = time.Now().Add(-time.Hour)
		await(c, c.members.Save(ctx, expired))
		cases := []struct {
			record Record[member]
			want   error
		}{
			{fresh("duplicate", "held@x"), store.ErrTaken},
			{fresh("new", "new@x"), nil},
			{fresh("twin", "new@x"), store.ErrTaken},
			{fresh("heir", "left@x"), nil},
			{load("leaver", "left@y"), nil},
			{fresh("rival", "kept@x"), store.ErrTaken},
			{load("keeper", "kept@x"), nil},
			{stale, store.ErrConflict},
			{fresh("holder", "wanted@x"), store.ErrConflict},
			{fresh("second choice", "wanted@x"), nil},
			{fresh("successor", "expired@x"), nil},
		}
		var writes []*store.Write
		for _, each := range cases {
			commit, err := c.members.NewCommit(each.record)
			c.must(err)
			w, err := c.s.st.PrepareCommit(commit)
			c.must(err)
			writes = append(writes, w)
		}
		reported := 0
		c.s.st.Apply(ctx, writes, func(i int, err error) {
			reported++
			if !errors.Is(err, cases[i].want) {
				c.Errorf("%s: got %v, want %v", cases[i].record.ID, err, cases[i].want)
			}
		})
		if reported != len(cases) {
			c.Errorf("%d of %d writes were reported", reported, len(cases))
		}
	})})
}
