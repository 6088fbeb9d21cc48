package bounds

import (
	"errors"
	"fmt"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// playKeys declares keys for many records, uses them, and drops them. It comes last, because their triggers add to the
// work of every commit.
func (w *world) playKeys() {
	w.scene("keys")
	w.insert(w.n, `executions(id,definition_id,version,quorate_listed,commit_token,quorate_list,data)`,
		`'user/'||i,'user',1,1,'0','RUNNING','{"id":"user/'||i||'","definition_id":"user","status":"RUNNING","context":{"Email":"'||i||'@x","Team":"red"}}'`)
	synchronous := must(store.New(w.ctx, w.eng, store.WithLogger(quiet)))
	s := must(actor.New(synchronous))
	defer func() { w.ok(errors.Join(s.Close(w.ctx), synchronous.Close())) }()
	type user struct{ Email, Team string }
	users := actor.RecordsOf[user](s, "user")
	w.ok(users.EnsureUnique(w.ctx, "Email"))
	w.ok(users.EnsureIndex(w.ctx, "Team"))

	takeEmailOf := func(n int) func(*user, *store.Commit) error {
		return func(u *user, c *store.Commit) error {
			u.Email, c.Labels = fmt.Sprint(n, "@x"), []store.Label{{Name: "swapped", Value: "yes"}}
			return nil
		}
	}
	must(users.LoadBy(w.ctx, "Email", "7@x").Await(w.ctx))
	must(s.Transact(w.ctx, func(tx *actor.Tx) error {
		in := users.In(tx)
		_, _ = in.LoadBy("Email", "absent@x")
		return errors.Join(in.Update("user/1", takeEmailOf(2)), in.Update("user/2", takeEmailOf(1)))
	}).Await(w.ctx))
	must(users.Remove(w.ctx, "user/3").Await(w.ctx))
	team := users.Where("Team", "red")
	team.Limit = 10
	team.Cursor = must(users.List(w.ctx, team).Await(w.ctx)).Next
	must(users.List(w.ctx, team).Await(w.ctx))
	labelled := store.ListQuery{Labels: append([]store.Label{{Name: "swapped", Value: "yes"}}, team.Labels...)}
	must(users.List(w.ctx, labelled).Await(w.ctx))
	labelled.Consistency = store.Weak // Its records are loaded afterwards.
	must(users.List(w.ctx, labelled).Await(w.ctx))
	must(users.List(w.ctx, store.ListQuery{IDPrefix: "user/", Limit: 10}).Await(w.ctx))

	for _, q := range []store.ListQuery{{}, users.Where("Team", "red")} {
		q.Limit, q.Reverse = 10, true
		q.Cursor = must(users.List(w.ctx, q).Await(w.ctx)).Next
		must(users.List(w.ctx, q).Await(w.ctx))
	}

	const sorted = "Team, lower(Email)"
	w.ok(users.EnsureUnique(w.ctx, sorted))
	must(users.LoadBy(w.ctx, sorted, "red", "7@x").Await(w.ctx))
	must(s.Transact(w.ctx, func(tx *actor.Tx) error {
		in := users.In(tx)
		_, _ = in.LoadBy(sorted, "red", "absent@x")
		return errors.Join(in.Update("user/1", takeEmailOf(1)), in.Update("user/2", takeEmailOf(2)))
	}).Await(w.ctx))
	for _, isReversed := range []bool{false, true} {
		q := users.Where(sorted, "red")
		q.From, q.Before, q.Reverse, q.Limit = "2", "8", isReversed, 10
		q.Cursor = must(users.List(w.ctx, q).Await(w.ctx)).Next
		must(users.List(w.ctx, q).Await(w.ctx))
		must(users.Count(w.ctx, q).Await(w.ctx))
	}
	must(users.RemoveAll(w.ctx, users.Where(sorted, "red", "4@x")))

	must(keys.Drop(w.ctx, w.eng, keys.Field{Definition: "user", Name: "Team text, lower(Email) text"}))
	must(keys.Drop(w.ctx, w.eng, keys.Field{Definition: "user", Name: "Team"}))
	w.ok(errors.Join(declared.SortedKeys.Drop(w.ctx, w.eng), declared.Keys.Drop(w.ctx, w.eng)))
}

func ofKeys() []bound {
	const page = "a page of 250"
	return append(byKey(0, "load by key", "load labelled", "key name", "next keys", "SELECT quorate_fields", "SELECT quorate_keys", "SELECT quorate_keys_changed",
		"SELECT quorate_sorted_fields", "SELECT quorate_sorted_keys", "SELECT quorate_keys_checked"),
		is("INSERT quorate_migrations", few, 1, "its key").in("keys"),
		is("SELECT pg_trigger", few, 0, "the declarations").in("keys").only(onPostgres),
		is("update", 150, 5, "the keys of one record").in("keys").only(onSQLite, onRqlite),
		is("relist", 100, 5, "the keys of one record").in("keys"),
		is("list and load", 600, 0, "a page of up to 100"),
		is("list and load by key", 150, 0, "a page of 10"),
		is("list by key", few, 0, "a page of one"),
		is("free keys", few, 1, "its keys").only(onPostgres),
		is("absent key", few, 1, "its keys"),
		is("release keys", few, 2, "the keys of one record"),
		is("keys changed", few, 1, "its key"),
		is("declare key", 1000, 1, "the declarations and the schema"),
		is("fill keys", 20_000, 250, page),
		is("verify keys", 20_000, 0, page),
		is("purge keys", 5000, 250, page))
}
