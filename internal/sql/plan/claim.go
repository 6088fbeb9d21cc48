package plan

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// A start with a claim is stored only if no other job or run holds its id. Only the rows of that work say that the id is
// held, so there is no lock to release, and workers need not know about claims. claim_sql.go has the condition.
//
// On PostgreSQL two transactions could both find an id free. So each first locks the id's two tokens in quorate_sent, and
// tests the condition in its next statement, which sees what it has waited for. The tokens mean nothing after the
// transaction, and expire like a Once key. Advisory locks would not do: the server has room for only a few thousand, and
// a REPEATABLE READ transaction would miss a newer start instead of failing.
//
// A request may arrive a second time after its job has finished. So each claim leaves its verdict in quorate_sent, as its
// token followed by 1 or 0, and a second copy only returns that verdict. A commit needs none, since its second copy loses.

// ClaimKey holds a [Claim] in the Meta of a start on its way to the store, which removes it.
const ClaimKey = "quorate_claim"

// Reuse is what a sender knows about whether a definition starts new work at the id of finished work.
type Reuse string

// The values of Reuse. A process that only sends does not know, and goes by the marks that workers leave in executions.
const (
	ReuseUnknown Reuse = ""
	Reused       Reuse = "yes"
	NotReused    Reuse = "no"
)

// Claim is the condition of a start. Checkpoints store its JSON.
type Claim struct {
	Reuse Reuse `json:"reuse,omitzero"`
	// Own is the number of the start of the job that enqueues its own subject, and Merged that of the unique send which
	// ends with that job. These two starts do not hold the id.
	Own    int64 `json:"own,omitzero"`
	Merged int64 `json:"merged,omitzero"`
	// Now decides the periods of the id's tokens.
	Now time.Time `json:"-"`
}

// IsClaim reports whether w sends one start with a claim, apart from any commit.
func (w *Write) IsClaim() bool {
	return w.Kind == KindSend && len(w.Plain.Sends) == 1 && w.Plain.Sends[0].Claim != nil
}

func (b *SideEffects) hasClaims() bool {
	for i := range b.Sends {
		if b.Sends[i].Claim != nil {
			return true
		}
	}
	return false
}

// lockTokens returns the tokens of the claimed id in sorted order. They have the form of links, so deletion and erasure
// find them.
func (e *Send) lockTokens() []string {
	token, other := OnceTokens(e.Claim.Now, linkPrefix(e.ID)+definitionKeyMark)
	return []string{min(token, other), max(token, other)}
}

// claimRow returns the values of claimColumns.
func (e *Send) claimRow() []engine.Value {
	return []engine.Value{
		engine.Text(e.Definition), engine.Text(e.ID), engine.Int(Slot(e.Definition, e.ID)), engine.Int(e.Due),
		engine.Text(string(e.Claim.Reuse)), engine.Int(e.Claim.Own), engine.Int(e.Claim.Merged), engine.Text(e.Event),
	}
}

// appendVerdict appends the arguments of [claimSQL.verdict] for the claim of e. That statement recognises the start
// event by the beginning of its JSON, which contains the event's id.
func (e *Send) appendVerdict(args []engine.Value, token string) []engine.Value {
	upToEventID, _, _ := strings.Cut(e.Event, `,"kind"`)
	return append(args, engine.Text(token), engine.Text(e.ID), engine.Text(upToEventID))
}

// claims are the rows of the claims in a batch.
type claims struct {
	texts  *claimTexts
	tokens []string // the tokens to lock, on PostgreSQL

	ofCommits Rows
	// following are the other sends of those commits. A message must not arrive before the start of its run.
	following Rows

	writes               []*Write // the claims without a commit
	standalone, verdicts Rows
}

// claimsWith returns p.claims, which it creates on first use. On PostgreSQL it also adds the tokens that the claim of e
// has to lock.
func (p *Plan) claimsWith(e *Send) *claims {
	if p.claims == nil {
		texts := claimTextsOf(p.form)
		p.claims = &claims{texts: texts}
		p.claims.ofCommits.Text = texts.ofCommit
		p.claims.following.Text = p.form[send]
		p.claims.verdicts.Text = texts.verdict
		p.claims.standalone.Text = texts.repeatable
		if !NeedsSendTokens(p.traits) {
			p.claims.standalone.Text = texts.single
		}
		p.hasSends = true
	}
	if p.traits.Dialect == engine.PostgreSQL {
		p.claims.tokens = append(p.claims.tokens, e.lockTokens()...)
	}
	return p.claims
}

// addClaim adds a write for which IsClaim holds.
func (p *Plan) addClaim(w *Write) {
	e := &w.Plain.Sends[0]
	c := p.claimsWith(e)
	c.writes = append(c.writes, w)
	c.standalone.addRow(w, e.claimRow()...)
	if NeedsSendTokens(p.traits) {
		c.verdicts.Args = e.appendVerdict(c.verdicts.Args, w.Token)
	}
}

// addSendsWithClaims adds the sends of a commit that has claims among them. Their sequence numbers stay unknown.
func (p *Plan) addSendsWithClaims(w *Write) {
	for _, e := range w.SideEffects.Sends {
		if e.Claim != nil {
			p.claimsWith(&e).ofCommits.addRow(w, e.claimRow()...)
		}
	}
	for _, e := range w.SideEffects.Sends {
		if e.Claim == nil {
			row := e.row()
			p.claims.following.addRow(w, row[:]...)
		}
	}
}

// emitClaims must follow all other changes to the inbox. By then a job's own start is removed, so the job can enqueue
// its successor, and a start that a commit has taken and resent is stored again.
func (p *Plan) emitClaims() {
	c := p.claims
	if c == nil {
		return
	}
	// All batches lock in the same order, so they cannot deadlock.
	slices.Sort(c.tokens)
	locks := Rows{Text: c.texts.lock}
	for _, token := range slices.Compact(c.tokens) {
		locks.Args = append(locks.Args, engine.Text(token))
	}
	for _, r := range []*Rows{&locks, &c.ofCommits, &c.following, &c.standalone, &c.verdicts} {
		if len(r.Args) > 0 {
			p.Statements = r.Emit(p.Statements, p.traits)
		}
	}
}

// Verdicts returns whether each claim's start was stored, by the claim's token. It skips the results of other
// statements.
func Verdicts(results []engine.Result) map[string]bool {
	stored := make(map[string]bool)
	for i := range results {
		column := results[i].Column(verdictColumn)
		if column < 0 {
			continue
		}
		for r := range results[i].Len() {
			text, _ := results[i].Row(r)[column].Bytes()
			if last := len(text) - 1; last > 0 {
				stored[text[:last]] = text[last] == '1'
			}
		}
	}
	return stored
}

// readClaims sets Won and the numbers of the stored starts. It reports false unless each claim has a verdict.
func (p *Plan) readClaims(results []engine.Result) bool {
	c := p.claims
	if c == nil {
		return true
	}
	verdicts := Verdicts(results[c.verdicts.First:][:c.verdicts.Count])
	for i, w := range c.writes {
		if !NeedsSendTokens(p.traits) { // Each claim has a statement of its own there.
			w.Won = results[c.standalone.First+i].RowsAffected == 1
			continue
		}
		isStored, found := verdicts[w.Token]
		if !found {
			return false
		}
		w.Won = isStored
	}
	p.assignRows(results, &c.standalone, func(w *Write) (int, *SeqRange) {
		if !w.IsClaim() || !w.Won {
			return 0, nil
		}
		return 1, &w.Plain.SendSeqs
	})
	return true
}
