package plan

import "github.com/quorate/quorate/store/engine"

// assignSeqs gives each applied write the sequence numbers of its rows in the outbox, the inbox and the list of
// spawns. The numbers stay unknown if the results do not match the expected row counts.
func (p *Plan) assignSeqs(results []engine.Result) {
	ofWinner := func(target func(*SideEffects) (int, *SeqRange)) func(*Write) (int, *SeqRange) {
		return func(w *Write) (int, *SeqRange) {
			if !w.Won || w.Kind != KindCommit || w.SideEffects == nil {
				return 0, nil
			}
			return target(w.SideEffects)
		}
	}
	p.assign(results, appendOutbox, ofWinner(func(b *SideEffects) (int, *SeqRange) { return len(b.Emits), &b.OutboxSeqs }))
	p.assign(results, spawn, ofWinner(func(b *SideEffects) (int, *SeqRange) { return len(b.Spawns), &b.SpawnSeqs }))
	p.assign(results, send, ofWinner(func(b *SideEffects) (int, *SeqRange) {
		if b.hasClaims() {
			return 0, nil
		}
		return len(b.Sends), &b.SendSeqs
	}))
	for _, s := range [...]statement{sendUnchecked, sendOnce, sendByKind} {
		p.assign(results, s, func(w *Write) (int, *SeqRange) {
			isOfSend := w.Kind == KindSend && !w.HasReceipt() && !w.IsClaim() && w.hasKindTokens() == (s == sendByKind)
			isOfDrop := w.Kind == KindDrop && s == sendUnchecked
			if !isOfSend && !isOfDrop {
				return 0, nil
			}
			return len(w.Plain.Sends), &w.Plain.SendSeqs
		})
	}
}

// assign distributes the sequence numbers that the statement s generated among the writes. target returns how many of
// the rows belong to a write, and where to store their numbers.
func (p *Plan) assign(results []engine.Result, s statement, target func(*Write) (int, *SeqRange)) {
	p.assignRows(results, p.rowsOf(s), target)
}

// assignRows is like assign, but takes the statement's rows. It hands out the inserted sequence numbers in the order
// of the writes, and none if their count is not the expected one.
func (p *Plan) assignRows(results []engine.Result, r *Rows, target func(*Write) (int, *SeqRange)) {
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
		n, _ := target(w)
		want += n
	}
	if total != want {
		return
	}
	for _, w := range p.writes {
		n, seqs := target(w)
		if n > 0 && n <= runs[0].Len {
			*seqs = SeqRange{First: runs[0].First, Len: n}
		}
		for n > 0 { // If a write's numbers are not consecutive, they are skipped and stay unknown.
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

// seqsFromCounts derives sequence numbers from each statement's row count and last insert id. SQLite numbers the rows
// of a statement consecutively.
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

// seqsFromRows collects the sequence numbers that statements returned. Concurrent transactions may cause gaps.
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

// appendRun appends n numbers that start at first. It extends the last run if they are adjacent to it.
func appendRun(runs []SeqRange, first int64, n int) []SeqRange {
	if last := len(runs) - 1; last >= 0 && runs[last].First+int64(runs[last].Len) == first {
		runs[last].Len += n
		return runs
	}
	return append(runs, SeqRange{First: first, Len: n})
}
