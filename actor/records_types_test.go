package actor

import (
	"testing"

	"github.com/quorate/quorate/store"
)

// The types that write one wallet. Correct programs give walletWithPoints the same record, after the same writes, as a
// rename of Balance to Points would. That is why records are not checked for renamed fields.
type (
	walletWithBalance struct {
		Owner   string
		Balance int
	}
	walletWithOwner  struct{ Owner string }
	walletWithPoints struct {
		Owner  string
		Points int
	}
)

func TestRecordsServeSeveralTypes(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){
		"a removal, and later an addition": (*recordsCase).removalAndLaterAddition,
		"two services, or a rollback":      (*recordsCase).twoTypesTakeTurns,
		"another language":                 (*recordsCase).writerInAnotherLanguage,
		"a rename in Go only":              (*recordsCase).renameKeepsTheJSONName,
	})
}

// changeWallet updates or creates the wallet as a T.
func changeWallet[T any](c *recordsCase, s *Store, change func(*T)) {
	c.Helper()
	await(c, RecordsOf[T](s, c.definition).Upsert(c.Context(), c.id("ann"), func(wallet *T, _ *store.Commit) error {
		change(wallet)
		return nil
	}))
}

func deposit(w *walletWithBalance) { w.Owner, w.Balance = "ann", w.Balance+900 }
func reward(w *walletWithPoints)   { w.Points += 5 }

// The release between the two only reads, so it leaves no trace.
func (c *recordsCase) removalAndLaterAddition() {
	changeWallet(c, c.s, deposit)
	await(c, RecordsOf[walletWithOwner](c.rival, c.definition).Load(c.Context(), c.id("ann")))
	changeWallet(c, c.rival, reward)
	c.wantStored("ann", `{"Owner":"ann","Balance":900,"Points":5}`)
}

func (c *recordsCase) twoTypesTakeTurns() {
	for range 2 {
		changeWallet(c, c.s, deposit)
		changeWallet(c, c.rival, reward)
	}
	c.wantStored("ann", `{"Owner":"ann","Balance":1800,"Points":10}`)
}

func (c *recordsCase) writerInAnotherLanguage() {
	c.createRaw(c.definition, "ann", `{"Owner":"ann","Balance":900}`)
	changeWallet(c, c.s, reward)
	c.wantStored("ann", `{"Owner":"ann","Balance":900,"Points":5}`)
}

func (c *recordsCase) renameKeepsTheJSONName() {
	type renamed struct {
		Owner string
		Cents int `json:"Balance"`
	}
	changeWallet(c, c.s, deposit)
	changeWallet(c, c.rival, func(w *renamed) { w.Cents += 5 })
	c.wantStored("ann", `{"Owner":"ann","Balance":905}`)
}
