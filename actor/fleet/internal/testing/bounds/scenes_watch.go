package bounds

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/store"
)

// playWatch watches a small definition among all the other executions, and behind many changes that it has read.
func (w *world) playWatch() {
	w.scene("watch")
	st := must(store.New(w.ctx, w.eng, store.WithLogger(quiet)))
	defer func() { w.ok(st.Close()) }()
	s := must(actor.New(st, actor.WithLogger(quiet)))
	defer func() { w.ok(s.Close(w.ctx)) }()
	w.ok(changes.Enable(w.ctx, w.eng, "watched", ""))
	w.own(`INSERT INTO quorate_changes SELECT 'watched',id,1 FROM executions`)
	records := actor.RecordsOf[none](s, "watched")
	must(records.Save(w.ctx, actor.Record[none]{ID: "listed"}).Await(w.ctx))
	batches := 0
	for _, err := range records.Watch(w.ctx, "") {
		w.ok(err)
		batches++
		if batches == 2 {
			break
		}
		must(records.Save(w.ctx, actor.Record[none]{ID: "followed"}).Await(w.ctx))
	}
	for _, err := range records.Watch(w.ctx, "", "list") {
		w.ok(err)
		break
	}
	idle, cancel := context.WithTimeout(w.ctx, 550*time.Millisecond)
	defer cancel()
	var watchers sync.WaitGroup
	for range 2 { // They start apart, so a probe has two positions.
		watchers.Go(func() {
			for range records.Watch(idle, "") {
			}
		})
		time.Sleep(220 * time.Millisecond)
	}
	watchers.Wait()
	follower := must(changes.NewFollower(st, changes.Subject{Definition: "watched"}, func() {}))
	for range 3 { // a listing, a page without news, and a probe
		must(follower.Next(w.ctx))
	}
	w.ok(changes.Trim(w.ctx, st))
	w.ok(changes.Disable(w.ctx, w.eng, "watched"))
	w.ok(declared.Watch.Drop(w.ctx, w.eng))
}

func ofWatches() []bound {
	return []bound{
		is("INSERT quorate_migrations", few, 1, "its key").in("watch"),
		is("SELECT pg_trigger", few, 0, "the watched definitions").in("watch").only(onPostgres),
		is("create", few, 2, "its keys, and its change").in("watch"),
		is("enable watch", 100, 1, "the watched definitions and the schema"),
		is("watch state", 100, 0, "its keys and the schema"),
		is("watch probe", 100, 0, "its keys and the schema"),
		is("watch list", 100, 0, "a page, which here has one record"),
		is("watch changes", few, 0, "a page, which here has one change"),
		is("watch unproven", few, 0, "the changes since a mark, which here are none").only(onSQLite, onRqlite),
		is("watch mark", few, 1, "its keys"),
		is("watch trim", 100, 1, "the schema, and what has aged, which here is nothing"),
		is("disable watch", 15_000, 4096, "a page of 4,096"),
	}
}
