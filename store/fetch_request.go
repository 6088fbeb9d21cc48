package store

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// fetchOnce sends reads in one request. It returns the reads whose executions were withheld for
// their size, and reports the outcome of all others.
func (s *Store) fetchOnce(reads []*Read, q fetchQuery, report func(i int, err error)) (large []largeValue) {
	if len(reads) == 0 {
		return nil
	}
	request := s.newFetchRequest(reads, q.mayBeStale)
	results, err := q.run(request.statements(&s.traits))
	// The reads by key then get no row, as for any field that was not declared. The other reads must not fail. A database may
	// have only the tables of plain keys.
	for _, kind := range [...]readKind{readBySortedKey, readByKey} {
		if len(request.byKind[kind].Args) == 0 || !lacksKeyTables(err) {
			continue
		}
		request.byKind[kind], err = plan.Rows{}, nil
		if stmts := request.statements(&s.traits); len(stmts) > 0 {
			results, err = q.run(stmts)
		}
	}
	if err == nil {
		err = request.decodeResults(results)
	}
	if err != nil {
		for i := range reads {
			report(i, fmt.Errorf("load: %w", err))
		}
		return nil
	}
	var clockErr error
	if slices.ContainsFunc(reads, (*Read).foundExpiry) {
		_, clockErr = expiry{s}.Now(q.ctx) // Its callers can then judge the expiry without waiting.
	}
	isTentative := enginectx.Tentative.In(q.ctx)
	for i, r := range reads {
		err := request.rowErrors[i]
		if r.foundExpiry() {
			err = clockErr
		}
		if err == nil && r.exec != nil {
			err = s.checkLoadedVersion(r, isTentative)
		}
		isMissing := r.exec == nil && r.kind != readLoadForEvent && r.kind != readIsProcessed
		switch {
		case err != nil:
			report(i, err)
		case r.key != nil && !r.isUnique:
			report(i, &keys.UndeclaredError{Field: r.key.Field, NeedsUnique: true})
		case r.withheldSize > 0 && q.withholds:
			large = append(large, largeValue{int64(i), r.withheldSize})
		case r.withheldSize > 0:
			report(i, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: errors.New("the answer lacks the execution's data")})
		case isMissing && r.kind == readLoad && request.hasUnrequestedID:
			// A table that another service created may compare ids differently, for example ignoring case.
			report(i, &InvalidDataError{ID: r.id, Reason: "the id in the row is another text, or none; check the type and collation of the id column"})
		case isMissing:
			report(i, &NotFoundError{ID: r.id})
		default:
			report(i, nil)
		}
	}
	return large
}

func (r *Read) foundExpiry() bool { return r.exec != nil && !r.exec.ExpiresAt.IsZero() }

// errBehind fails a tentative read. Only a read with a proof can tell a replaced leader from a rollback.
var errBehind = errors.New("the version is lower than one that the store has seen")

// checkLoadedVersion returns an error if the database has lost a version that the store had seen.
// Otherwise it remembers the loaded version.
func (s *Store) checkLoadedVersion(r *Read, isTentative bool) error {
	version, created := r.exec.Version, r.exec.base.created
	if isTentative && r.knownBefore.isAfter(version, created) {
		return errBehind
	}
	if err := s.versions.detectRollback(s.log, r.id, r.knownBefore, version, created); err != nil {
		return err
	}
	s.versions.acknowledge(r.id, version, created)
	return nil
}

// fetchRequest turns a batch of reads into statements, and assigns the resulting rows to the reads.
type fetchRequest struct {
	reads     []*Read
	byKind    [readKinds]plan.Rows
	loadsByID []int // the indexes of the plain loads, sorted by id

	rowErrors        map[int]error // by the index of the read
	hasUnrequestedID bool          // a row has an id that no load asked for
}

// newFetchRequest clears any earlier results of the reads, and collects their parameters.
func (s *Store) newFetchRequest(reads []*Read, mayBeStale bool) fetchRequest {
	f := fetchRequest{reads: reads, loadsByID: make([]int, 0, len(reads))}
	f.byKind[readLoad].Text = plan.Load[s.traits.Dialect]
	f.byKind[readLoadForEvent].Text = plan.LoadForEvent[s.traits.Dialect]
	f.byKind[readIsProcessed].Text = plan.IsProcessed
	f.byKind[readLabelled].Text = plan.LoadLabelled[s.traits.Dialect]
	f.byKind[readByKey].Text = plan.LoadByKey[keys.Plain][s.traits.Dialect]
	f.byKind[readBySortedKey].Text = plan.LoadByKey[keys.Sorted][s.traits.Dialect]
	for i, r := range reads {
		rows := &f.byKind[r.kind]
		if k := r.key; k != nil {
			*r = Read{kind: r.kind, key: k}
			rows.Args = append(rows.Args, engine.Int(int64(i)), engine.Text(k.Field.Definition), engine.Text(k.Field.Name), query.Bound(k.Value))
			continue
		}
		*r = Read{kind: r.kind, id: r.id, event: r.event}
		if r.kind != readIsProcessed && !mayBeStale {
			r.knownBefore = s.versions.lookup(r.id)
		}
		if r.kind == readLoad {
			f.loadsByID = append(f.loadsByID, i)
			continue
		}
		rows.Args = append(rows.Args, engine.Int(int64(i)), engine.Text(r.id), engine.Text(r.event))
	}

	slices.SortFunc(f.loadsByID, func(i, j int) int { return strings.Compare(reads[i].id, reads[j].id) })
	loads := &f.byKind[readLoad]
	for n, i := range f.loadsByID {
		isDuplicate := n > 0 && reads[i].id == reads[f.loadsByID[n-1]].id
		if !isDuplicate {
			loads.Args = append(loads.Args, engine.Text(reads[i].id))
		}
	}
	return f
}

func (f *fetchRequest) statements(traits *engine.Traits) (stmts []engine.Statement) {
	for kind := range readKinds {
		if rows := &f.byKind[kind]; len(rows.Args) > 0 {
			stmts = rows.Emit(stmts, traits)
		}
	}
	return stmts
}

// decodeResults stores each row in its reads. An invalid row fails only those reads. An error means
// that the response as a whole is malformed.
func (f *fetchRequest) decodeResults(results []engine.Result) error {
	for kind := range readKinds {
		rows := &f.byKind[kind]
		for i := range rows.Count {
			var err error
			if kind == readLoad {
				err = f.decodeLoads(&results[rows.First+i])
			} else {
				err = f.decodeNumbered(kind, &results[rows.First+i])
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// These are the positions of the columns in the calls to [columns] below.
const (
	fetchedKey = iota
	fetchedVersion
	fetchedToken
	fetchedData
	fetchedDefinition
	fetchedCreated
	fetchedMoved
	fetchedProcessed
	fetchedID = fetchedProcessed
)

// decodeLoads matches rows to plain loads by their ids.
func (f *fetchRequest) decodeLoads(res *engine.Result) error {
	cols, err := columns(res, "id", "version", "token", "data", "definition", "created", "moved")
	if err != nil {
		return err
	}
	withheld := res.Column("withheld")
	next := 0 // a position in loadsByID
	isNext := func(id string) bool { return next < len(f.loadsByID) && f.reads[f.loadsByID[next]].id == id }
	for i := range res.Len() {
		row := res.Row(i)
		id, _ := row[cols[fetchedKey]].Bytes()
		// Rows usually arrive in the order of their ids, but that is not guaranteed.
		if !isNext(id) {
			var found bool
			next, found = slices.BinarySearchFunc(f.loadsByID, id, func(i int, id string) int { return strings.Compare(f.reads[i].id, id) })
			f.hasUnrequestedID = f.hasUnrequestedID || !found
		}
		for ; isNext(id); next++ {
			index := f.loadsByID[next]
			if err := f.reads[index].decodeRow(row, &cols, withheldSize(row, withheld)); err != nil {
				f.failRead(index, err)
			}
		}
	}
	return nil
}

// decodeNumbered matches rows to the other reads. The column n has the read's index.
func (f *fetchRequest) decodeNumbered(kind readKind, res *engine.Result) error {
	names := []string{"n", "version", "token", "data", "definition", "created", "moved"}
	switch kind {
	case readIsProcessed:
		names = names[:1]
	case readLoadForEvent:
		names = append(names, "processed")
	case readByKey, readBySortedKey:
		names = append(names, "id")
	}
	cols, err := columns(res, names...)
	if err != nil {
		return err
	}
	withheld := res.Column("withheld")
	for i := range res.Len() {
		row := res.Row(i)
		index, ok := row[cols[fetchedKey]].Int()
		if !ok || index < 0 || index >= int64(len(f.reads)) {
			return &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: errors.New(`column "n" does not name a row that was asked for`)}
		}
		r := f.reads[index]
		if kind == readIsProcessed {
			r.processed = true // Only processed events have a row.
			continue
		}
		if r.key != nil {
			r.isUnique = true
			if r.id, ok = row[cols[fetchedID]].Bytes(); !ok {
				continue
			}
		}
		if err := r.decodeRow(row, &cols, withheldSize(row, withheld)); err != nil {
			f.failRead(int(index), err)
		} else if kind == readLoadForEvent {
			processed, _ := row[cols[fetchedProcessed]].Int()
			r.processed = processed != 0
		}
	}
	return nil
}

func (f *fetchRequest) failRead(index int, err error) {
	if f.rowErrors == nil {
		f.rowErrors = make(map[int]error)
	}
	f.rowErrors[index] = err
}

// decodeRow puts one row of executions into the read.
func (r *Read) decodeRow(row []engine.Value, cols *[9]int, withheld int64) error {
	version, ok := row[cols[fetchedVersion]].Int()
	if !ok {
		return &InvalidDataError{ID: r.id, Reason: invalidVersion}
	}
	created, _ := row[cols[fetchedCreated]].Int()
	r.stamp, r.withheldSize = rowStamp{version, created}, withheld
	if withheld > 0 {
		return nil
	}
	data, ok := row[cols[fetchedData]].Bytes()
	if !ok {
		return &InvalidDataError{ID: r.id, Reason: "data is not text"}
	}
	e, err := decode(r.id, data, version)
	if err != nil {
		return err
	}
	token, hasToken := row[cols[fetchedToken]].Bytes()
	// Another service may have written a different definition in the column than in the JSON.
	definition, _ := row[cols[fetchedDefinition]].Bytes()
	moved, _ := row[cols[fetchedMoved]].Int()
	if hasToken {
		e.base = base{token: token, definition: definition, list: listKey(e.Status, e.ParentID), parent: e.ParentID, err: e.Error, created: created, moved: moved}
		e.base.expires = expiryMicros(e.ExpiresAt)
	}
	r.exec = e
	return nil
}

// decode decodes one execution. It turns a panic of the decoder into an error, so that only this row
// fails.
func decode(id, data string, version int64) (e *Execution, err error) {
	defer func() {
		if p := recover(); p != nil {
			e, err = nil, &InvalidDataError{ID: id, Reason: fmt.Sprintf("decoding panicked: %v", p)}
		}
	}()
	return decodeExecution(id, data, version)
}
