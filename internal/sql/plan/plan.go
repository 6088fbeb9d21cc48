package plan

import (
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// statement is one of the statements that a batch may need.
type statement uint8

const (
	create statement = iota // the executions themselves
	update
	relist
	createTaking // only on PostgreSQL, as the next two
	relistAhead
	relistTaking

	take // what belongs to commits
	fire
	emit
	processed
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
	need
	needEnd
	journal
	earlierJob
	trimEarlier

	ackOutbox // what travels beside them
	ackSpawns
	deleteTimer
	appendTrace
	trimAppended
	sendAlone
	sendOnce // in place of it, where a request may arrive twice
	sent
	unstored
	sendKeyed // with a key that counts within the definition
	receipt   // of such a key; not on PostgreSQL
	replyDropped
	deferEvent
	dropEvents
	markEvent
	checkpoint
	appendStream
	trimStream

	ahead // only together and apart

	loseExecutions // only apart
	loseTimers
	loseEvents

	lockExecutions // only interleaved
	lockTraces
	lockCalls

	statements
)

// form is the text of each statement in one form of a batch.
type form [statements]*Text

var (
	deciding = []statement{create, update, relist}
	besides  = []statement{
		ackOutbox, ackSpawns, deleteTimer, appendTrace, trimAppended, sendAlone, sendOnce, sent, unstored, sendKeyed, receipt, markEvent, checkpoint, appendStream, trimStream, deferEvent, replyDropped, dropEvents,
		emit, processed, cancel, schedule, spawn, trace, trim, stop, send, reply, label, child, need, needEnd, journal, earlierJob, trimEarlier,
	}
)

// Plan is a batch of writes as one transaction.
type Plan struct {
	Statements []engine.Statement

	form    *form
	traits  *engine.Traits
	writes  []*Write
	commits []*Write
	ahead   []*Write                 // those with that condition
	states  [take]Rows               // of the executions themselves
	others  *[statements - take]Rows // all else; nil if there is nothing
	claims  *claims                  // nil if there are none

	kinds [kinds]int // how many writes there are of each

	sends         bool // a write is of KindSend
	foundUnstored bool

	byID      map[string]*Write          // the commits, built when first needed
	decided   [relistTaking + 1][]*Write // whose rows the deciding statements have
	decisions []decision
}

// decision is a statement that decides about commits.
type decision struct {
	at      int
	writes  []*Write
	checked bool
}

// Build puts writes into statements. No two of them may be for the same execution.
// keep is how many steps of a trace stay, 0 for all. undone is for a batch that was
// undone, or is likely to be: it gets the form apart, or interleaved.
func Build(writes []*Write, traits *engine.Traits, keep int, undone bool) *Plan {
	p := &Plan{traits: traits, writes: writes, form: &together}
	switch {
	case !undone && suitsOptimistic(writes, traits):
		p.form = &optimistic
	case traits.Dialect == engine.PostgreSQL:
		p.form = &interleaved
	case undone:
		p.form = &apart
	}
	for _, w := range writes {
		p.kinds[w.Kind]++
	}
	if n := p.kinds[KindCommit]; n < len(writes) {
		p.commits = make([]*Write, 0, n)
	} else {
		p.commits = writes[:0] // the same ones again
	}
	sending := sendOnce
	if p.Optimistic() && sendsAreNew(writes) {
		sending = sendAlone
	}
	var request *Write // of the events that were added last
	for _, w := range writes {
		switch w.Kind {
		case KindCommit:
			p.commits = append(p.commits, w)
			if w.Beside != nil {
				p.addBeside(w, keep)
			}
		case KindAckOutbox:
			p.addSeqs(ackOutbox, w.Seqs)
		case KindAckSpawns:
			p.addSeqs(ackSpawns, w.Seqs)
		case KindDeleteTimer:
			p.add(deleteTimer, w, engine.Text(w.ID), engine.Text(w.Timer.Path), engine.Float(w.Timer.At))
		case KindAppendTrace:
			p.add(appendTrace, w, engine.Text(w.ID), engine.Text(w.Step), engine.Text(w.Token))
			if keep > 0 {
				p.add(trimAppended, w, engine.Text(w.ID), engine.Int(int64(keep)))
			}
		case KindSend:
			p.sends = true
			if w.IsClaim() {
				p.addClaim(w)
				continue
			}
			if w.HasReceipt() {
				p.addKeyed(w)
				continue
			}
			if w.Other == "" && !LeavesTokens(traits) {
				p.addSends(sendAlone, w, w.Plain.Sends)
				continue
			}
			from := w
			if w.Request != nil {
				from = w.Request
			}
			p.addSends(sending, from, w.Plain.Sends)
			if from != request {
				request = from
				p.add(sent, from)
			}
			if w.Other != "" {
				p.add(sent, &Write{Token: w.Other})
				p.add(sent, &Write{Token: w.link()})
			}
		case KindDefer:
			d := w.Defer
			parked := int64(0)
			if d.Parked {
				parked = 1
			} else if d.Passed {
				parked = 2
			}
			p.add(deferEvent, w, engine.Int(d.Seq), engine.Text(d.Execution), engine.Text(d.Fingerprint),
				engine.Int(int64(d.Attempts)), engine.Int(int64(d.Crashes)), engine.Int(d.RetryAt), engine.Int(parked), engine.Text(d.Error),
				engine.Int(int64(d.ExhaustedAfter)), engine.Text(d.ExhaustedBy), engine.Int(int64(d.MaxAttempts)), engine.Text(d.EarlierErrors), engine.Int(d.Noted))
		case KindCheckpoint:
			p.addCheckpoint(w)
		case KindAppend:
			p.addAppend(w)
		case KindDrop:
			p.addDrops(w)
		}
	}
	p.addUnstored()
	switch p.form {
	case &optimistic:
		p.addTakes()
		p.emitInterleaved()
		p.expectAll()
	case &interleaved:
		p.emitInterleaved()
	case &apart:
		p.addDecisions(p.commits)
		p.emitApart()
	default:
		p.emitTogether()
	}
	p.emitClaims()
	p.emitApplication()
	return p
}

// of returns the rows of a statement, to be read.
func (p *Plan) of(s statement) *Rows {
	switch {
	case s < take:
		return &p.states[s]
	case p.others == nil:
		return &noRows
	}
	return &p.others[s-take]
}

var noRows Rows

// size returns about how many statements there will be.
func (p *Plan) size() int {
	n := 0
	for s := range statements {
		if r := p.of(s); len(r.Args) > 0 {
			n += r.statements(p.traits)
		}
	}
	return n
}

// add adds a row: what rows of this form begin with, and the values that are its own.
func (p *Plan) add(s statement, w *Write, values ...engine.Value) {
	p.addAs(p.form[s], s, w, values...)
}

// addAs is add for a statement whose text is the same in each form.
func (p *Plan) addAs(t *Text, s statement, w *Write, values ...engine.Value) {
	if p.others == nil {
		p.others = new([statements - take]Rows)
	}
	r := p.of(s)
	r.Text = t
	if r.Args == nil && w != nil && s != sent { // most writes of a kind have the same rows
		r.Args = make([]engine.Value, 0, p.kinds[w.Kind]*t.params)
	}
	r.addRow(w, values...)
}

// addRow adds the values with which the rows of the text begin, followed by the given ones.
func (r *Rows) addRow(w *Write, values ...engine.Value) {
	t := r.Text
	if t.numbered {
		r.Args = append(r.Args, engine.Int(int64(r.Len())))
	}
	if t.named {
		r.Args = append(r.Args, engine.Text(w.ID))
	}
	if t.signed {
		r.Args = append(r.Args, engine.Text(w.Token))
	}
	r.Args = append(r.Args, values...)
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

// addBeside adds the rows of what a commit writes beside the state.
func (p *Plan) addBeside(w *Write, keep int) {
	if w.Ahead != nil {
		p.ahead = append(p.ahead, w)
	}
	for i := range w.Emits {
		p.add(emit, w, w.Emits[i].Target, engine.Text(w.Emits[i].Event))
	}
	for _, row := range w.Takes {
		if p.form == &together {
			p.add(take, w, engine.Int(row.Seq), engine.Text(row.Fingerprint))
		} else if !p.Optimistic() { // see addTakes
			p.add(take, w, engine.Int(row.Seq)) // an earlier statement has checked the row
		}
	}
	for _, name := range w.Stops {
		p.add(stop, w, engine.Text(name))
	}
	if w.hasClaims() {
		p.addSendsWithClaims(w)
	} else {
		p.addSends(send, w, w.Beside.Sends)
	}
	for _, t := range w.Fires {
		p.add(fire, w, engine.Text(t.Path), engine.Float(t.At))
	}
	if w.Processed.Event != "" {
		p.add(processed, w, engine.Text(w.Processed.Event), engine.Int(w.Processed.At))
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
		p.add(needEnd, w, engine.Int(w.StreamEnd))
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
		if keep > 0 {
			p.add(trim, w, engine.Int(int64(keep)))
		}
	}
}

// sortedCommits returns the commits in the order of their ids.
func (p *Plan) sortedCommits() []*Write {
	sorted := slices.Clone(p.commits)
	slices.SortFunc(sorted, func(v, w *Write) int { return strings.Compare(v.ID, w.ID) })
	return sorted
}

// addDecisions adds the rows of the executions themselves.
func (p *Plan) addDecisions(commits []*Write) {
	var expected strings.Builder
	for _, w := range commits {
		id, token, summary, data := engine.Text(w.ID), engine.Text(w.Token), engine.Text(w.Summary), engine.Text(w.Data)
		switch {
		case w.Base == 0:
			p.decide(create, w, id, engine.Text(w.Definition), token, engine.Int(w.Created), engine.Int(w.Moved), engine.Text(w.List), summary, data)
		case w.Relist:
			p.decide(relist, w, id, w.expected(&expected, len(p.commits)), token, summary, data, engine.Text(w.Definition), engine.Text(w.List), engine.Int(w.Moved))
		default:
			p.decide(update, w, id, w.expected(&expected, len(p.commits)), token, summary, data)
		}
	}
}

func (p *Plan) decide(s statement, w *Write, values ...engine.Value) {
	r := &p.states[s]
	if r.Args == nil {
		r.Args = make([]engine.Value, 0, len(p.commits)*p.form[s].params)
		p.decided[s] = make([]*Write, 0, len(p.commits))
	}
	r.Text = p.form[s]
	r.Args = append(r.Args, values...)
	p.decided[s] = append(p.decided[s], w)
}

// emitDecisions cuts one of the deciding statements and calls behind after each.
func (p *Plan) emitDecisions(s statement, behind func(*decision)) {
	r := &p.states[s]
	if len(r.Args) == 0 {
		return
	}
	writes := p.decided[s]
	p.decisions = slices.Grow(p.decisions, r.statements(p.traits))
	for from := 0; from < r.Len(); {
		st := r.cut(from, p.traits)
		from += st.Rows
		p.decisions = append(p.decisions, decision{at: len(p.Statements), writes: writes[:st.Rows]})
		writes = writes[st.Rows:]
		p.Statements = append(p.Statements, st)
		if behind != nil {
			behind(&p.decisions[len(p.decisions)-1])
		}
	}
}

// emit cuts rows into statements, in this order.
func (p *Plan) emit(order ...statement) {
	for _, s := range order {
		if r := p.of(s); len(r.Args) > 0 {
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

// Read finds out which commits have won, and the numbers that their rows got. It
// returns false if the results do not tell.
func (p *Plan) Read(results []engine.Result) bool {
	var ok bool
	switch p.form {
	case &interleaved:
		ok = p.readReturned(results)
	case &apart:
		ok = p.readApart(results)
	default:
		ok = p.readTogether(results)
	}
	ok = ok && p.readReceipts(results) && p.readClaims(results)
	if ok {
		p.assignSeqs(results)
		p.readCheckpoints(results)
		p.readAppends(results)
		p.readDrops(results)
		p.readUnstored(results)
	}
	return ok
}

// Sends reports whether the plan puts events into the inbox. A send without events
// counts, so that it wakes the readers.
func (p *Plan) Sends() bool {
	return p.sends || len(p.of(send).Args) > 0
}

// MostRows returns the number of writes, or that of their most numerous side rows if those are more.
func (p *Plan) MostRows() int {
	most := len(p.writes)
	if c := p.claims; c != nil {
		most = max(most, c.ofCommits.Len()+c.following.Len())
	}
	if p.others == nil {
		return most
	}
	for i := range p.others {
		if rows := &p.others[i]; len(rows.Args) > 0 {
			most = max(most, rows.Len())
		}
	}
	return most
}
