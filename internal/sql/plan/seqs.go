package plan

import "github.com/quorate/quorate/store/engine"

// assignSeqs gives each write that was applied the sequence numbers of its rows in the
// outbox, the inbox and the list of spawns. Where the engine's answers do not bear them
// out, they stay unknown.
func (p *Plan) assignSeqs(results []engine.Result) {
	beside := func(of func(*SideEffects) (int, *SeqRange)) func(*Write) (int, *SeqRange) {
		return func(w *Write) (int, *SeqRange) {
			if !w.Won || w.Kind != KindCommit || w.SideEffects == nil {
				return 0, nil
			}
			return of(w.SideEffects)
		}
	}
	p.assign(results, emit, beside(func(b *SideEffects) (int, *SeqRange) { return len(b.Emits), &b.OutboxSeqs }))
	p.assign(results, spawn, beside(func(b *SideEffects) (int, *SeqRange) { return len(b.Spawns), &b.SpawnSeqs }))
	p.assign(results, send, beside(func(b *SideEffects) (int, *SeqRange) {
		if b.hasClaims() {
			return 0, nil
		}
		return len(b.Sends), &b.SendSeqs
	}))
	for _, s := range [...]statement{sendUnchecked, sendOnce} {
		p.assign(results, s, func(w *Write) (int, *SeqRange) {
			if w.Kind != KindSend || w.HasReceipt() || w.IsClaim() {
				return 0, nil
			}
			return len(w.Plain.Sends), &w.Plain.SendSeqs
		})
	}
}

// assign hands out the numbers of one statement's rows. of returns how many a write has, and
// where they go.
func (p *Plan) assign(results []engine.Result, s statement, of func(*Write) (int, *SeqRange)) {
	p.assignRows(results, p.rowsOf(s), of)
}

func (p *Plan) assignRows(results []engine.Result, r *Rows, of func(*Write) (int, *SeqRange)) {
	if r.Count == 0 {
		return
	}
	results = results[r.First : r.First+r.Count]
	var runs []SeqRange
	if p.Statements[r.First].Returning {
		runs = seqsFromRows(results)
	} else {
		runs = seqsFromCounts(results)
	}
	total, want := 0, 0
	for _, run := range runs {
		total += run.Len
	}
	for _, w := range p.writes {
		n, _ := of(w)
		want += n
	}
	if total != want {
		return
	}
	for _, w := range p.writes {
		n, seqs := of(w)
		if n > 0 && n <= runs[0].Len {
			*seqs = SeqRange{First: runs[0].First, Len: n}
		}
		for n > 0 { // its rows may lie in several runs: then the numbers stay unknown
			k := min(n, runs[0].Len)
			runs[0].First += int64(k)
			runs[0].Len -= k
			n -= k
			if runs[0].Len == 0 {
				runs = runs[1:]
			}
		}
	}
}

// seqsFromCounts returns the numbers that statements gave out, from their counts: a
// statement numbers its rows without gaps, in their order.
func seqsFromCounts(results []engine.Result) []SeqRange {
	var runs []SeqRange
	for i := range results {
		n := results[i].RowsAffected
		if n == 0 {
			continue
		}
		first := results[i].LastInsertID - n + 1
		if n < 0 || first < 1 {
			return nil
		}
		runs = appendRun(runs, first, int(n))
	}
	return runs
}

// seqsFromRows returns the numbers that statements returned. Other transactions may have
// taken some in between.
func seqsFromRows(results []engine.Result) []SeqRange {
	var runs []SeqRange
	for i := range results {
		for r := range results[i].Len() {
			row := results[i].Row(r)
			last := row[len(row)-1]
			if last.IsNull() { // The row is a receipt.
				continue
			}
			seq, ok := last.Int()
			if !ok {
				return nil
			}
			runs = appendRun(runs, seq, 1)
		}
	}
	return runs
}

// appendRun appends a run, to the last one if it goes on where that ends.
func appendRun(runs []SeqRange, first int64, n int) []SeqRange {
	if last := len(runs) - 1; last >= 0 && runs[last].First+int64(runs[last].Len) == first {
		runs[last].Len += n
		return runs
	}
	return append(runs, SeqRange{First: first, Len: n})
}
