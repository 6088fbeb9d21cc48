package workspace

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Document is a JSON value that a workspace stores under a kind and a name, such as a consumer's
// position or an order's state. The kind is a category that you choose, such as "order", and the
// name is unique within it. The value is stored byte for byte.
type Document struct {
	Name  string
	Value json.RawMessage
}

// documents are what a transaction wrote to the documents of one kind.
type documents struct {
	cleared bool                       // all that were there before are deleted
	own     map[string]json.RawMessage // by name; nil for one that is deleted
}

const (
	selectDocuments = `SELECT name AS name,body AS body FROM `
	ofKind          = ofWorkspace + ` AND kind=?3`
)

// documentsOfKind returns what follows FROM for all documents of a kind.
func (s *Store) documentsOfKind() string {
	return `quorate_ws_documents WHERE ` + ofWorkspace + ` AND ` + query.Rare(s.dialect(), `kind=?3`)
}

// documentsNamed returns the statements that read documents by name, one for each 500.
func (s *Store) documentsNamed(ref Ref, kind string, names []string) (stmts []engine.Statement) {
	for part := range slices.Chunk(names, maxList) {
		a := args(ref, engine.Text(kind))
		named := withKeys(s.dialect(), "quorate_ws_documents", ofKind, "name", list(&a, texts(part)))
		stmts = append(stmts, engine.Statement{SQL: selectDocuments + named, Args: a})
	}
	return stmts
}

// Load reads the document with the given kind and name, and decodes it into a T. found is false if
// the document does not exist.
func Load[T any](ctx context.Context, tx *Tx, kind, name string) (v T, found bool, err error) {
	docs, err := tx.Get(ctx, kind, name)
	if err != nil || len(docs) == 0 {
		return v, false, err
	}
	if err := strictjson.UnmarshalStandard(docs[0].Value, &v); err != nil {
		return v, false, fmt.Errorf("document %q of kind %q: %w", name, kind, err)
	}
	return v, true, nil
}

// Save encodes v as JSON, and stores it as the document with the given kind and name. It can fail
// with [ErrInvalid] or [ErrTxDone].
func Save[T any](tx *Tx, kind, name string, v T) error {
	body, err := strictjson.MarshalStandard(v)
	if err != nil {
		return invalid("document", err.Error())
	}
	return tx.Put(kind, Document{name, []byte(body)})
}

// Get returns the documents with the given names in that order, omitting missing ones. kind is
// their category: see [Document].
func (t *Tx) Get(ctx context.Context, kind string, names ...string) ([]Document, error) {
	if err := checkNames("name of a document", names); err != nil {
		return nil, err
	}
	own := t.docs[kind]
	var missing []string
	for _, name := range names {
		if own == nil || !own.cleared && !own.has(name) {
			missing = append(missing, name)
		}
	}
	found := make(map[string]json.RawMessage, len(names))
	if len(missing) > 0 {
		docs, err := t.documents(ctx, kind, t.s.documentsNamed(t.ref, kind, missing))
		if err != nil {
			return nil, err
		}
		for _, d := range docs {
			found[d.Name] = d.Value
		}
	}
	var out []Document
	for _, name := range names {
		value := found[name]
		if own != nil && own.has(name) {
			value = slices.Clone(own.own[name])
		}
		if value != nil {
			out = append(out, Document{name, value})
		}
	}
	return out, t.usable()
}

func (d *documents) has(name string) bool {
	_, ok := d.own[name]
	return ok
}

// List returns all of the workspace's documents in the category kind (see [Document]), sorted
// bytewise by name.
func (t *Tx) List(ctx context.Context, kind string) ([]Document, error) {
	own := t.docs[kind]
	var out []Document
	if own == nil || !own.cleared {
		var err error
		if out, err = t.documents(ctx, kind, []engine.Statement{{SQL: selectDocuments + t.s.documentsOfKind(), Args: args(t.ref, engine.Text(kind))}}); err != nil {
			return nil, err
		}
	}
	if own != nil {
		out = slices.DeleteFunc(out, func(d Document) bool { return own.has(d.Name) })
		for name, value := range own.own {
			if value != nil {
				out = append(out, Document{name, slices.Clone(value)})
			}
		}
	}
	slices.SortFunc(out, byName)
	return out, t.usable()
}

func byName(a, b Document) int { return strings.Compare(a.Name, b.Name) }

// documents reads the stored documents that stmts select, without the transaction's own writes. A workspace at revision
// 0 has no commit yet, so nothing is read.
func (t *Tx) documents(ctx context.Context, kind string, stmts []engine.Statement) ([]Document, error) {
	if err := checkName("kind", kind); err != nil || t.base.revision == 0 {
		return nil, err
	}
	results, err := t.Query(enginectx.ByIndex.Mark(ctx), stmts...)
	if err != nil {
		return nil, err
	}
	out, err := documentsOf(results)
	t.failed = err
	return out, err
}

func documentsOf(results []engine.Result) (out []Document, err error) {
	for i := range results {
		r := rows{res: &results[i]}
		for r.next() {
			out = append(out, Document{r.text("name"), json.RawMessage(r.text("body"))})
		}
		if r.err != nil {
			return nil, r.err
		}
	}
	return out, nil
}

// Put stores docs under kind, a category that you choose, such as "order". It replaces any
// documents with the same kind and name. It does not block, because the write is sent when the
// transaction commits.
func (t *Tx) Put(kind string, docs ...Document) error {
	for _, d := range docs {
		if err := cmp.Or(checkName("Document.Name", d.Name), checkDocument("Document.Value", d.Value)); err != nil {
			return err
		}
	}
	return t.change(kind, func(own *documents) {
		for _, d := range docs {
			own.own[d.Name] = slices.Clone(d.Value)
		}
	})
}

// Delete removes the named documents in the category kind (see [Document]), and ignores missing
// ones. The deletion is sent when the transaction commits.
func (t *Tx) Delete(kind string, names ...string) error {
	if err := checkNames("name of a document", names); err != nil {
		return err
	}
	return t.change(kind, func(own *documents) {
		for _, name := range names {
			own.own[name] = nil
		}
	})
}

// Clear deletes all of the workspace's documents in the category kind (see [Document]). The
// deletion is sent when the transaction commits.
func (t *Tx) Clear(kind string) error {
	return t.change(kind, func(own *documents) {
		own.cleared = true
		clear(own.own)
	})
}

func (t *Tx) change(kind string, f func(own *documents)) error {
	if err := cmp.Or(t.usable(), checkName("kind", kind)); err != nil {
		return err
	}
	own := t.docs[kind]
	if own == nil {
		if t.docs == nil {
			t.docs = make(map[string]*documents)
		}
		own = &documents{own: make(map[string]json.RawMessage)}
		t.docs[kind] = own
	}
	f(own)
	return nil
}

// Get returns the documents with the given names in that order, omitting missing ones. kind is their
// category: see [Document]. Get takes one read of committed data, and does not wait for transactions.
// It returns the same errors as [Store.Documents].
func (s *Store) Get(ctx context.Context, ref Ref, kind string, names ...string) ([]Document, error) {
	if err := cmp.Or(ref.check(), checkName("kind", kind), checkNames("name of a document", names)); err != nil || len(names) == 0 {
		return nil, err
	}
	docs, err := s.documents(ctx, ref, s.documentsNamed(ref, kind, names)...)
	if err != nil {
		return nil, err
	}
	found := make(map[string]Document, len(docs))
	for _, d := range docs {
		found[d.Name] = d
	}
	var out []Document
	for _, name := range names {
		if d, exists := found[name]; exists {
			out = append(out, d)
		}
	}
	return out, nil
}

// Documents returns all documents of the workspace ref in the category kind (see [Document]),
// sorted bytewise by name. It can fail with [ErrInvalid], [ErrUnavailable], [ErrClosed] or the
// context's error.
func (s *Store) Documents(ctx context.Context, ref Ref, kind string) ([]Document, error) {
	if err := cmp.Or(ref.checkStored(), checkStoredName("kind", kind)); err != nil {
		return nil, err
	}
	out, err := s.documents(ctx, ref, engine.Statement{SQL: selectDocuments + s.documentsOfKind(), Args: args(ref, engine.Text(kind))})
	slices.SortFunc(out, byName)
	return out, err
}

func (s *Store) documents(ctx context.Context, ref Ref, stmts ...engine.Statement) ([]Document, error) {
	results, err := s.lookUp(ctx, stmts...)
	if err != nil {
		return nil, fmt.Errorf("read documents of workspace %v: %w", ref, err)
	}
	return documentsOf(results)
}
