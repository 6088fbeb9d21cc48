package actor

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestKeysOfChangedTypes(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){
		"retagged":      withKeys(keysCase.aKeyIsWhatTheDecoderReads),
		"other names":   withKeys(keysCase.aKeyThatIsNotStoredIsRefused),
		"added integer": withKeys(keysCase.anAddedIntegerNeedsOmitzero),
		"nul":           withKeys(keysCase.aKeyWithANULIsRefused),
		"triggers off":  withKeys(keysCase.aKeyWithoutItsRecordIsFree),
		"expired":       withKeys(keysCase.noQuerySeesAnExpiredRecord),
	})
}

// uniqueKeys has a key of each form for an address.
var uniqueKeys = []string{"email", "lower(email)"}

func (c keysCase) wantNamed(err error, texts ...string) {
	c.Helper()
	for _, text := range texts {
		if !strings.Contains(fmt.Sprint(err), text) {
			c.Errorf("%v does not name %s", err, text)
		}
	}
}

func (c keysCase) aKeyIsWhatTheDecoderReads() {
	type untagged struct{ Email, Note string }
	ctx, older := c.Context(), RecordsOf[untagged](c.rival, c.definition)
	await(c, older.Save(ctx, Record[untagged]{ID: c.id("ann"), Value: untagged{Email: "ann@x"}}))
	c.unique()
	c.wantHolder("ann@x", "ann")
	c.wantTaken(wantErr(c, c.save("twin", member{Email: "ann@x"})))

	await(c, c.save("bob", member{Email: "bob@x"}))
	await(c, older.Update(ctx, c.id("bob"), func(u *untagged, _ *store.Commit) error {
		u.Note = "edited"
		return nil
	}))
	c.wantHolder("bob@x", "bob")
	c.wantListed(c.members.Where("email", "bob@x"), "bob")
	c.wantTaken(wantErr(c, older.Save(ctx, Record[untagged]{Value: untagged{Email: "bob@x"}})))
	c.createRaw(c.definition, "cy", `{"Email":"earlier@x","EMAIL":"cy@x","email":null}`)
	c.wantHolder("cy@x", "cy")
	c.wantHolder("earlier@x", "")

	type tagged struct {
		Name string `json:"имя"`
	}
	c.createRaw(c.definition, "di", `{"Имя":"Di"}`)
	names := RecordsOf[tagged](c.s, c.definition)
	c.must(names.EnsureUnique(ctx, "имя"))
	await(c, names.LoadBy(ctx, "имя", "Di"))
}

// renaming stores its address under another name, its time as a number, and its team as Go would.
type renaming struct {
	Email, Team string
	At          time.Time
}

func (r renaming) MarshalJSON() ([]byte, error) {
	return json.Marshal(map[string]any{"mail": r.Email, "Team": r.Team, "At": r.At.Unix()})
}

func (c keysCase) aKeyThatIsNotStoredIsRefused() {
	ctx, renamed := c.Context(), RecordsOf[renaming](c.s, c.definition)
	for _, key := range []string{"Email", "Team, Email", "At"} {
		c.wantIs(renamed.EnsureUnique(ctx, key), store.ErrInvalid)
	}
	c.must(renamed.EnsureUnique(ctx, "Team"))

	type nested struct {
		Peer struct{ Host netip.AddrPort } `json:",omitzero"`
	}
	c.must(RecordsOf[nested](c.s, c.definition).EnsureUnique(ctx, "Peer.Host"))

	type twins struct {
		ID string
		Id string `json:",omitempty"`
	}
	pairs := RecordsOf[twins](c.s, c.definition)
	for _, key := range []string{"Id", "ID desc"} {
		c.wantIs(pairs.EnsureIndex(ctx, key), store.ErrInvalid)
	}
	await(c, pairs.Save(ctx, Record[twins]{ID: c.id("a"), Value: twins{"a", "shared"}}))
	c.must(pairs.EnsureUnique(ctx, "ID"))
	await(c, pairs.Save(ctx, Record[twins]{ID: c.id("b"), Value: twins{"b", "shared"}}))
	wantErr(c, pairs.Save(ctx, Record[twins]{Value: twins{"a", "other"}}), store.ErrTaken)
	await(c, pairs.LoadBy(ctx, "ID", "b"))
}

func (c keysCase) anAddedIntegerNeedsOmitzero() {
	type bare struct {
		Team   string
		ChatID int64
	}
	type tagged struct {
		Team   string
		ChatID int64 `json:",omitzero"`
	}
	ctx, withBare, withTag := c.Context(), RecordsOf[bare](c.s, c.definition), RecordsOf[tagged](c.s, c.definition)
	await(c, c.save("a", member{}))
	await(c, c.save("b", member{}))
	// Typed calls see neither an expired record nor work that was cancelled before it began, so they cannot mend those.
	expired, unbegun := store.NewExecution(c.definition), store.NewExecution(c.definition)
	expired.ID, expired.ExpiresAt, unbegun.ID = c.id("0"), time.Now().Add(-time.Second), c.id("1")
	c.must(unbegun.History.Set(inboxrow.Unstarted, true))
	for _, e := range []*store.Execution{expired, unbegun} {
		c.must(errOf(c.rival.Sync().Save(ctx, e)))
	}
	all := []string{"ChatID", "Team, ChatID"}
	wantRefused := func() {
		for _, key := range all {
			err := withBare.EnsureUnique(ctx, key)
			c.wantIs(err, store.ErrInvalid)
			c.wantNamed(err, "omitzero", c.id("a"))
		}
	}
	wantRefused()
	wantErr(c, withBare.LoadBy(ctx, "ChatID", 1), store.ErrSchema)
	for _, key := range all {
		c.must(withBare.EnsureIndex(ctx, key))
		c.must(withTag.EnsureUnique(ctx, key))
	}
	wantRefused() // also if somebody else has declared the key, which then stays
	for i, name := range []string{"a", "b"} {
		await(c, withTag.Update(ctx, c.id(name), func(t *tagged, _ *store.Commit) error {
			t.ChatID = int64(i + 1)
			return nil
		}))
	}
	await(c, withTag.LoadBy(ctx, "ChatID", "2"))
	c.wantNamed(wantErr(c, withTag.LoadBy(ctx, "ChatID", 0), store.ErrInvalid), `"ChatID asc"`)
	for _, key := range all {
		c.must(withBare.EnsureUnique(ctx, key))
	}
}

func (c keysCase) aKeyWithANULIsRefused() {
	ctx := c.Context()
	for _, key := range []string{"Team", "Note, Team"} {
		c.createRaw(c.definition+key, key, `{"Team":"a@\u0000"}`)
		members := RecordsOf[member](c.s, c.definition+key)
		err := members.EnsureIndex(ctx, key)
		c.wantIs(err, store.ErrInvalid)
		c.wantNamed(err, c.id(key), "NUL")
		await(c, members.Remove(ctx, c.id(key)))
		c.must(members.EnsureIndex(ctx, key))
		err = wantErr(c, members.Save(ctx, Record[member]{Value: member{Team: "a@\x00b"}}), store.ErrInvalid)
		c.wantNamed(err, "NUL")
		await(c, members.Save(ctx, Record[member]{Value: member{Team: `\u0000` + "\uFFFD", Email: "\x00"}}))
	}
}

func (c keysCase) aKeyWithoutItsRecordIsFree() {
	if c.wire.Traits().Dialect != engine.PostgreSQL {
		c.Skip("only PostgreSQL can turn triggers off")
	}
	ctx := c.Context()
	for _, key := range uniqueKeys {
		c.must(c.members.EnsureUnique(ctx, key))
	}
	await(c, c.s.Transact(ctx, c.assign("a", "a@x", "b", "b@x", "c", "c@x")))
	_, err := c.rival.Sync().Engine().Exec(ctx, []engine.Statement{
		{SQL: `SET LOCAL session_replication_role=replica`},
		{SQL: `DELETE FROM executions WHERE id IN (?,?)`, Args: []engine.Value{engine.Text(c.id("a")), engine.Text(c.id("b"))}},
		{SQL: `UPDATE executions SET data=replace(data,'c@x','c@y'),version=version+1 WHERE id=?`, Args: []engine.Value{engine.Text(c.id("c"))}},
	})
	c.must(err)
	for _, key := range uniqueKeys {
		for _, email := range []string{"a@x", "c@x"} {
			wantErr(c, c.members.LoadBy(ctx, key, email), store.ErrNotFound)
			c.wantListed(c.members.Where(key, email))
		}
	}
	await(c, c.save("heir of a", member{Email: "a@x"}))
	await(c, c.save("heir of c", member{Email: "c@x"}))
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		for _, key := range uniqueKeys {
			if _, err := c.members.In(tx).LoadBy(key, "b@x"); !errors.Is(err, store.ErrNotFound) {
				return errors.Join(errFunds, err)
			}
		}
		return c.assign("heir of b", "b@x")(tx)
	}))
	for _, name := range []string{"a", "b", "c"} {
		c.wantHolder(name+"@x", "heir of "+name)
	}
}

func (c keysCase) noQuerySeesAnExpiredRecord() {
	ctx := c.Context()
	queries := []store.ListQuery{c.members.Where("Team", "red"), c.members.Where("Team, Score desc", "red")}
	c.must(errors.Join(c.members.EnsureIndex(ctx, "Team"), c.members.EnsureIndex(ctx, "Team, Score desc")))
	c.s.updates.sweeper.close()
	for name, left := range map[string]time.Duration{"a": -time.Hour, "b": -time.Second, "c": -time.Second, "live": time.Hour} {
		commit, err := c.members.NewCommit(Record[member]{ID: c.id(name), Value: member{Team: "red"}, ExpiresAt: time.Now().Add(left)})
		c.must(err)
		_, err = c.s.Sync().Commit(ctx, commit)
		c.must(err)
	}
	for _, q := range queries {
		q.Limit = 1
		unaware := newStore(c, c.wire) // It has not read the database's clock.
		first := await(c, RecordsOf[member](unaware, c.definition).List(ctx, q))
		if mustClose(c, unaware); len(first.Items) != 1 || first.Next != "" {
			c.Errorf("a new store has listed %v", first)
		}
		counts := []int{await(c, c.s.Count(ctx, q)).N, await(c, c.members.Count(ctx, q)).N, await(c, c.members.Count(ctx, store.ListQuery{})).N}
		summaries, page := await(c, c.s.List(ctx, q)), await(c, c.members.List(ctx, q))
		if fmt.Sprint(counts) != "[1 1 1]" || await(c, c.s.Count(ctx, q)).More || summaries.Next != "" || len(page.Items) != 1 || page.Items[0].ID != c.id("live") {
			c.Errorf("counted %v, and listed %v and %v", counts, summaries, page)
		}
	}

	// Another service replaces a document, which then has no expiry.
	const replace = ` ON CONFLICT(id) DO UPDATE SET data=excluded.data,version=executions.version+1`
	c.must(c.exec(insertForeign+replace, c.id("c"), c.definition, c.document("c", `{"Team":"red"}`)))
	for _, q := range queries {
		c.wantListed(q, "c", "live")
	}
}
