//go:build extra

package compat_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// Release 0.14 misses a member whose name differs in case. Its processes also restart beside the keys that it does not know.
func TestCompatKeysThatAReleaseHasMissedAreRepaired(t *testing.T) {
	testkit.LongOnly(t)
	program := buildWithRelease(t, "a181a70e", "retagged")
	compat.EachEngine(t, func(t *testing.T, name string) {
		ctx, db := t.Context(), compat.NewDatabase(t, name)
		old := start(t, program, db, "open")
		tell := func(want string, commands ...string) {
			t.Helper()
			for _, command := range commands {
				expect(t, command, want, old.ask(command))
			}
		}
		tell("ok", "untagged ann a@x", "untagged bob b@x", "declare user -", "tagged twin a@x")

		users := actor.RecordsOf[customer](openRegistry(t, db).Store, "user")
		err := users.EnsureUnique(ctx, "email")
		if text := fmt.Sprint(err); !errors.Is(err, store.ErrTaken) || !strings.Contains(text, `"ann"`) || !strings.Contains(text, `"twin"`) {
			t.Errorf("the duplicate gives %v", err)
		}
		tell("taken", "tagged triplet a@x")
		must(users.Remove(ctx, "twin").Await(ctx))(t)
		check(t, store.Migrate(ctx, db.Open(t)))
		tell("ok", "find - a@x", "find - b@x")
		tell("taken", "untagged twin b@x")

		check(t, users.EnsureUnique(ctx, "lower(email)"))
		old.kill()
		old = start(t, program, db, "open")
		// On PostgreSQL, a declaration for another definition brings back the triggers of that release.
		tell("ok", "declare user -", "declare guest -", "untagged cy c@x")
		tell("taken", "tagged twin A@x", "tagged twin c@x")
		check(t, users.EnsureUnique(ctx, "email"))
		for _, key := range []string{"email", "lower(email)"} {
			expect(t, "the holder in "+key, "cy", must(users.LoadBy(ctx, key, "c@x").Await(ctx))(t).ID)
		}
	})
}
