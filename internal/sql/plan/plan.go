package plan

import (
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// statement is one of the statements that a batch may need.
type statement uint8

const (
	create statement = iota // The compare-and-swap statements, which write the executions.
	update
	relist
	createTaking // This and the next four exist only on PostgreSQL.
	relistAhead
	relistOnce
	relistJoint
	relistTaking

	take // The side effects of commits.
	fire
	appendOutbox
	processed
	processedNew // replaces processed in sqliteOptimistic, if the event must be new
	cancel
	schedule
	spawn
	trace
	trim
	stop
	send
	reply
	label
	child
	requireEvent
	requireStreamEnd
	journal
	earlierJob
	trimEarlier

	ackOutbox // Writes other than commits.
	ackSpawns
	deleteTimer
	appendTrace
	trimAppended
	sendUnchecked
	sendOnce // replaces sendUnchecked if the request may have been applied before
	sendToken
	sendByKind // sends an event whose key has the scope of its id and kind
	kindTokens // stores the tokens of that key; not on PostgreSQL
	request    // stores and returns the request for which the key was first used
	unstored
	sendKeyed // sends an event whose key has the scope of its definition
	receipt   // stores the receipt of that key; not on PostgreSQL
	replyDropped
	deferEvent
	dropEvents
	markEvent
	checkpoint
	appendStream
	trimStream

	ahead // only on SQLite
	requireUndeleted

	loseExecutions // These find the losers in sqliteConditional, and among the joints on PostgreSQL.
	loseTimers
	loseEvents
	loseProcessed

	loseReads // These serve joints: see joint.go.
	loseHeads
	loseWithHeads
	markLosers
	uncreate
	vacate
	dropVacated

	lockExecutions // These take locks on PostgreSQL.
	lockTraces
	lockCalls

	numStatements
)

// numCAS is the number of compare-and-swap statements, which come first in the list above.
const numCAS = relistTaking + 1

// form is the text of each statement in one form of a batch.
type form [numStatements]*Text

var (
	// These lists give the order of the statements on SQLite.
	casStatements  = []statement{create, update, relist}
	sideStatements = []statement{
		ackOutbox, ackSpawns, deleteTimer, appendTrace, trimAppended, sendUnchecked, sendOnce, sendToken, sendByKind, kindTokens, request, unstored, sendKeyed, receipt, markEvent, checkpoint, appendStream, trimStream, deferEvent, replyDropped, dropEvents,
		appendOutbox, processed, cancel, schedule, spawn, trace, trim, stop, send, reply, label, child, requireEvent, requireStreamEnd, journal, earlierJob, trimEarlier,
	}
)

// Plan is a batch of writes as one transaction.
type Plan struct {
	Statements []engine.Statement
	// ExtraResults are those of [Request.Extra]. [Plan.Read] sets them.
	ExtraResults []engine.Result

	form         *form
	traits       *engine.Traits
	writes       []*Write
	commits      []*Write
	joints       []*Joint
	aheadCommits []*Write                      // the commits with an [Ahead] condition
	casRows      [numCAS]Rows                  // the rows of the compare-and-swap statements
	otherRows    []Rows                        // the rows of the other statements that the batch needs, which are few
	otherPlace   [numStatements - numCAS]uint8 // one more than each statement's index in otherRows, or 0
	claims       *claims                       // nil if there are none

	countByKind [numKinds]int

	hasSends      bool // the batch has a write of KindSend, or a claim
	foundUnstored bool

	byID       map[string]*Write // the commits, built when first needed
	casCommits [numCAS][]*Write  // the commit for each row in casRows
	swaps      []swap

	listOfLosers       int // the index of listLost in Statements, if the plan has it
	extraFrom, extraTo int // the indexes of the extra statements
}

// swap is an emitted compare-and-swap statement, whose result shows which of its commits won.
type swap struct {
	index        int // in Plan.Statements
	commits      []*Write
	checked      bool // a loser aborts the transaction
	checksItself bool // the statement needs no other for that
}

// Request is what a transaction has beside its writes. It may be zero.
type Request struct {
	// Token is that of the request's receipt: see joint_receipts.go.
	Token string
	// Extra runs after the writes, and before the statements of the application.
	Extra []engine.Statement
}

// Build returns the plan for a batch, which must not have two writes for one execution. traceMax is the number of
// steps to keep in a trace, or 0 for all. If conditional is true, Build does not use an optimistic form.
func Build(writes []*Write, traits *engine.Traits, traceMax int, conditional bool, r Request) *Plan {
	p := &Plan{traits: traits, form: &sqliteOptimistic}
	writes = p.expandJoints(writes)
	p.writes = writes
	switch {
	case !conditional && suitsPostgresOptimistic(writes, traits):
		p.form = &postgresOptimistic
	case traits.Dialect == engine.PostgreSQL:
		p.form = &postgresConditional
	case conditional:
		p.form = &sqliteConditional
	}
	for _, w := range writes {
		p.countByKind[w.Kind]++
	}
	if n := p.countByKind[KindCommit]; n < len(writes) {
		p.commits = make([]*Write, 0, n)
	} else {
		p.commits = writes[:0] // All writes are commits, so the slices can share their memory.
	}
	sendStatement := sendOnce
	if p.IsPostgresOptimistic() && sendsAreNew(writes) {
		sendStatement = sendUnchecked
	}
	var lastOwner *Write // the write whose send token was added last
	for _, w := range writes {
		switch w.Kind {
		case KindCommit:
			p.commits = append(p.commits, w)
			if w.SideEffects != nil {
				p.addSideEffects(w, traceMax)
			}
			if w.MayRecreate() {
				p.addAs(requireUndeletedText, requireUndeleted, nil, TokenRange(Tombstone(w.ID, w.Created))...)
			}
		case KindAckOutbox:
			p.addSeqs(ackOutbox, w.Seqs)
		case KindAckSpawns:
			p.addSeqs(ackSpawns, w.Seqs)
		case KindDeleteTimer:
			p.add(deleteTimer, w, engine.Text(w.ID), engine.Text(w.Timer.Path), engine.Float(w.Timer.At))
		case KindAppendTrace:
			p.add(appendTrace, w, engine.Text(w.ID), engine.Text(w.Step), engine.Text(w.Token))
			if traceMax > 0 {
				p.add(trimAppended, w, engine.Text(w.ID), engine.Int(int64(traceMax)))
			}
		case KindSend:
			p.hasSends = true
			if w.IsClaim() {
				p.addClaim(w)
				continue
			}
			if w.HasReceipt() {
				p.addKeyed(w)
				continue
			}
			if w.hasKindTokens() {
				p.addByKind(w)
				continue
			}
			if !NeedsSendTokens(traits) {
				p.addSends(sendUnchecked, w, w.Plain.Sends)
				continue
			}
			owner := w
			if w.TokenOwner != nil {
				owner = w.TokenOwner
			}
			p.addSends(sendStatement, owner, w.Plain.Sends)
			if owner != lastOwner {
				lastOwner = owner
				p.add(sendToken, owner)
			}
		case KindDefer:
			p.addDeferral(w)
		case KindCheckpoint:
			p.addCheckpoint(w)
		case KindAppend:
			p.addAppend(w)
		case KindDrop:
			p.addDrops(w)
		}
	}
	p.addUnstored()
	p.emitReceipt(r.Token)
	p.emitAbsentKeys(false /* isAfterSwaps */)
	p.emitKeyReleases()
	switch p.form {
	case &postgresOptimistic:
		p.addTakes()
		p.emitPostgres()
		p.expectAll()
	case &postgresConditional:
		p.emitPostgres()
	case &sqliteConditional:
		p.addSwaps(p.commits)
		p.emitSQLiteConditional()
	default:
		p.emitSQLiteOptimistic()
	}
	p.emitAbsentKeys(true /* isAfterSwaps */)
	p.emitClaims()
	p.emit(requireUndeleted)
	p.emitGuard()
	p.extraFrom, p.extraTo = len(p.Statements), len(p.Statements)+len(r.Extra)
	p.Statements = append(p.Statements, r.Extra...)
	p.emitApplication()
	return p
}

// rowsOf returns the rows that have been collected for a statement. Callers must not change an empty result, which
// may be the shared noRows.
func (p *Plan) rowsOf(s statement) *Rows {
	switch {
	case s < numCAS:
		return &p.casRows[s]
	case p.otherPlace[s-numCAS] == 0:
		return &noRows
	}
	return &p.otherRows[p.otherPlace[s-numCAS]-1]
}

// noRows stands for each statement that a batch does not need.
var noRows Rows

// usualStatements is how many other statements most batches need at most.
const usualStatements = 10

// estimateStatements returns about how many statements there will be.
func (p *Plan) estimateStatements() int {
	n := 0
	for s := range numStatements {
		if r := p.rowsOf(s); len(r.Args) > 0 {
			n += r.estimateStatements(p.traits)
		}
	}
	return n
}

// add adds a row of the write w to the statement s. w may be nil if the statement needs neither its id nor its token.
func (p *Plan) add(s statement, w *Write, values ...engine.Value) {
	p.addAs(p.form[s], s, w, values...)
}

// addAs is add for a statement whose text is the same in each form.
func (p *Plan) addAs(t *Text, s statement, w *Write, values ...engine.Value) {
	if p.otherRows == nil {
		p.otherRows = make([]Rows, 0, usualStatements)
	}
	if p.otherPlace[s-numCAS] == 0 {
		p.otherRows = append(p.otherRows, Rows{})
		p.otherPlace[s-numCAS] = uint8(len(p.otherRows))
	}
	r := p.rowsOf(s)
	r.Text = t
	if r.Args == nil && w != nil && s != sendToken { // Most writes of a kind need the same statements, so reserve a row for each.
		r.Args = make([]engine.Value, 0, p.countByKind[w.Kind]*t.params)
	}
	r.addRow(w, values...)
}

// addRow adds a row. It prepends the row number, id, token and mark to values, as far as the text asks for them.
func (r *Rows) addRow(w *Write, values ...engine.Value) {
	t := r.Text
	if t.hasRowNumber {
		r.Args = append(r.Args, engine.Int(int64(r.Len())))
	}
	if t.hasID {
		r.Args = append(r.Args, engine.Text(w.ID))
	}
	if t.hasToken {
		r.Args = append(r.Args, engine.Text(w.Token))
	}
	if t.hasMark {
		r.Args = append(r.Args, engine.Text(w.Joint.Receipt.Mark()))
	}
	r.Args = append(r.Args, values...)
}

// addDeferral adds the row that updates a failed event, for the statement of [deferWhere].
func (p *Plan) addDeferral(w *Write) {
	d := w.Defer
	parked := int64(deferralRetries)
	if d.Parked {
		parked = deferralParks
	} else if d.Passed {
		parked = deferralDelegates
	}
	p.add(deferEvent, w, engine.Int(d.Seq), engine.Text(d.Execution), engine.Text(d.Fingerprint),
		engine.Int(int64(d.Attempts)), engine.Int(int64(d.Crashes)), engine.Int(d.RetryAt), engine.Int(parked), engine.Text(d.Error),
		engine.Int(int64(d.ExhaustedAfter)), engine.Text(d.ExhaustedBy), engine.Int(int64(d.MaxAttempts)), engine.Text(d.EarlierErrors), engine.Int(d.Noted))
}

func (p *Plan) addSeqs(s statement, seqs []int64) {
	for _, seq := range seqs {
		p.add(s, nil, engine.Int(seq))
	}
}

func (p *Plan) addSends(s statement, w *Write, sends []Send) {
	for i := range sends {
		row := sends[i].row()
		p.add(s, w, row[:]...)
	}
}

func (e *Send) row() [6]engine.Value {
	return [...]engine.Value{engine.Text(e.Definition), engine.Text(e.ID), engine.Int(Slot(e.Definition, e.ID)), engine.Int(e.Due), e.Name, engine.Text(e.Event)}
}

// addSideEffects adds the rows of a commit's side effects.
func (p *Plan) addSideEffects(w *Write, traceMax int) {
	if w.Ahead != nil {
		p.aheadCommits = append(p.aheadCommits, w)
	}
	for i := range w.Emits {
		p.add(appendOutbox, w, w.Emits[i].Target, engine.Text(w.Emits[i].Event))
	}
	for _, row := range w.Takes {
		if p.form == &sqliteOptimistic {
			p.add(take, w, engine.Int(row.Seq), engine.Text(row.Fingerprint))
		} else if !p.IsPostgresOptimistic() { // see addTakes
			p.add(take, w, engine.Int(row.Seq)) // an earlier statement has checked the row
		}
	}
	for _, name := range w.Stops {
		p.add(stop, w, engine.Text(name))
	}
	if w.hasClaims() {
		p.addSendsWithClaims(w)
	} else {
		p.addSends(send, w, w.SideEffects.Sends)
	}
	for _, t := range w.Fires {
		p.add(fire, w, engine.Text(t.Path), engine.Float(t.At))
	}
	for _, event := range w.Processed.Events {
		s := processed
		if w.needsNewEvents() && p.form == &sqliteOptimistic {
			s = processedNew
		}
		p.add(s, w, engine.Text(event), engine.Int(w.Processed.At))
	}
	for _, r := range w.Replies {
		p.add(reply, w, engine.Text(r.Call), engine.Int(r.Expires), engine.Text(r.Data))
	}
	for _, l := range w.Labels {
		p.add(label, w, engine.Text(l.Name), engine.Text(l.Value))
	}
	for _, c := range w.Children {
		finished := int64(0)
		if c.Finished {
			finished = 1
		}
		p.add(child, w, engine.Int(c.Position), engine.Text(c.ID), engine.Int(finished), engine.Int(int64(len(c.Data))), engine.Text(c.Data))
	}
	p.addJournal(w)
	p.addEarlierJob(w)
	if w.StreamEnd > 0 {
		p.add(requireStreamEnd, w, engine.Int(w.StreamEnd))
	}
	for _, path := range w.Cancels {
		p.add(cancel, w, engine.Text(path))
	}
	for _, t := range w.Schedules {
		p.add(schedule, w, engine.Text(t.Path), engine.Float(t.At))
	}
	for i := range w.Spawns {
		c := &w.Spawns[i]
		p.add(spawn, w, engine.Text(c.Child), engine.Text(c.RootPath), engine.Text(c.Context))
	}
	if w.Trace != "" {
		p.add(trace, w, engine.Text(w.Trace))
		if traceMax > 0 {
			p.add(trim, w, engine.Int(int64(traceMax)))
		}
	}
}

// addConditions adds the rows that find out whether a commit or read loses. at is its expected version.
func (p *Plan) addConditions(w *Write, at engine.Value) {
	p.add(loseExecutions, w, engine.Text(w.ID), at)
	if w.SideEffects == nil {
		return
	}
	for _, t := range w.Fires {
		p.add(loseTimers, w, engine.Text(t.Path), engine.Float(t.At))
	}
	for _, row := range w.Takes {
		p.add(loseEvents, w, engine.Int(row.Seq), engine.Text(row.Fingerprint))
	}
	if w.needsNewEvents() {
		for _, event := range w.Processed.Events {
			p.add(loseProcessed, w, engine.Text(event))
		}
	}
}

// sortedCommits returns the commits in the order of their ids.
func (p *Plan) sortedCommits() []*Write {
	sorted := slices.Clone(p.commits)
	slices.SortFunc(sorted, func(v, w *Write) int { return strings.Compare(v.ID, w.ID) })
	return sorted
}

// addSwaps adds the compare-and-swap of each commit, on SQLite.
func (p *Plan) addSwaps(commits []*Write) {
	var expected strings.Builder
	for _, w := range commits {
		id, token, summary, data := engine.Text(w.ID), engine.Text(w.Token), engine.Text(w.Summary), engine.Text(w.Data)
		switch {
		case w.Base == 0:
			p.addSwap(create, w, id, engine.Text(w.Definition), token, engine.Int(w.Created), engine.Int(w.Moved), engine.Text(w.List), summary, data, engine.Int(w.Version))
		case w.Relist:
			p.addSwap(relist, w, id, w.expectedVersion(&expected, len(p.commits)), token, summary, data, engine.Text(w.Definition), engine.Text(w.List), engine.Int(w.Moved), engine.Int(w.Version))
		default:
			p.addSwap(update, w, id, w.expectedVersion(&expected, len(p.commits)), token, summary, data)
		}
	}
}

// addSwap adds the row of the commit w to the compare-and-swap statement s. It also records which commit the row
// belongs to, so that the statement's result can be traced back to w.
func (p *Plan) addSwap(s statement, w *Write, values ...engine.Value) {
	r := &p.casRows[s]
	if r.Args == nil {
		r.Args = make([]engine.Value, 0, len(p.commits)*p.form[s].params)
		p.casCommits[s] = make([]*Write, 0, len(p.commits))
	}
	r.Text = p.form[s]
	r.Args = append(r.Args, values...)
	p.casCommits[s] = append(p.casCommits[s], w)
}

// emitSwaps emits the rows of a compare-and-swap, in one or more statements. It calls afterEach, if that is not nil,
// after each statement.
func (p *Plan) emitSwaps(s statement, afterEach func(*swap)) {
	r := &p.casRows[s]
	if len(r.Args) == 0 {
		return
	}
	writes := p.casCommits[s]
	p.swaps = slices.Grow(p.swaps, r.estimateStatements(p.traits))
	for from := 0; from < r.Len(); {
		st := r.nextStatement(from, p.traits)
		from += st.Rows
		p.swaps = append(p.swaps, swap{index: len(p.Statements), commits: writes[:st.Rows]})
		writes = writes[st.Rows:]
		p.Statements = append(p.Statements, st)
		if afterEach != nil {
			afterEach(&p.swaps[len(p.swaps)-1])
		}
	}
}

// emit appends the given statements to the plan in order, and skips those without rows.
func (p *Plan) emit(order ...statement) {
	for _, s := range order {
		if r := p.rowsOf(s); len(r.Args) > 0 {
			p.Statements = r.Emit(p.Statements, p.traits)
		}
	}
}

// commitTo returns the commit to the execution of that id, or nil.
func (p *Plan) commitTo(id engine.Value) *Write {
	if p.byID == nil {
		p.byID = make(map[string]*Write, len(p.commits))
		for _, w := range p.commits {
			p.byID[w.ID] = w
		}
	}
	text, _ := id.Bytes()
	return p.byID[text]
}

// Read stores each write's outcome and sequence numbers in the write. It returns false if the results do not match
// the statements, so that the outcomes are unknown.
func (p *Plan) Read(results []engine.Result) bool {
	var ok bool
	switch p.form {
	case &postgresConditional:
		ok = p.readPostgresConditional(results) && p.readUncreated(results)
	case &sqliteConditional:
		ok = p.readSQLiteConditional(results)
	default:
		ok = p.readOptimistic(results)
	}
	ok = ok && p.readReceipts(results) && p.readClaims(results)
	if ok {
		p.assignSeqs(results)
		p.readCheckpoints(results)
		p.readAppends(results)
		p.readDrops(results)
		p.readUnstored(results)
		p.readRequests(results)
		p.ExtraResults = results[p.extraFrom:p.extraTo]
	}
	return ok
}

// NeedsReturnedRows reports whether, on SQLite, the outcome of a write other than a commit may come from RETURNING.
func (w *Write) NeedsReturnedRows() bool {
	return w.HasReceipt() || w.IsClaim() || w.Kind == KindAppend
}

// Sends reports whether the plan puts events into the inbox. A send without events
// counts, so that it wakes the readers.
func (p *Plan) Sends() bool {
	return p.hasSends || len(p.rowsOf(send).Args) > 0
}

// MostRows returns the number of writes or the row count of the largest statement, whichever is greater.
func (p *Plan) MostRows() int {
	most := len(p.writes)
	if c := p.claims; c != nil {
		most = max(most, c.ofCommits.Len()+c.following.Len())
	}
	for i := range p.otherRows {
		if rows := &p.otherRows[i]; len(rows.Args) > 0 {
			most = max(most, rows.Len())
		}
	}
	return most
}
