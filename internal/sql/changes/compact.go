package changes

import (
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Compact is a [Row] with a record, without its definition, in a form for keeping. It shares no memory with a response.
type Compact struct {
	ID                      string
	token, data             string
	hasToken                bool
	version, created, moved int64
}

// Compact returns the row's compact form. The row must have a record that can be decoded.
func (r Row) Compact() Compact {
	token, hasToken := r.Stored.At(2).Bytes()
	return Compact{
		ID: strings.Clone(r.ID), token: strings.Clone(token), hasToken: hasToken, data: strings.Clone(r.Stored.Text(5)),
		version: r.Stored.Int(1), created: r.Stored.Int(3), moved: r.Stored.Int(4),
	}
}

// Size returns the bytes of its texts.
func (c *Compact) Size() int { return len(c.ID) + len(c.token) + len(c.data) }

// Row undoes [Row.Compact].
func (c *Compact) Row(definition string) Row {
	var token engine.Value
	if c.hasToken {
		token = engine.Text(c.token)
	}
	stored := query.Row{engine.Text(definition), engine.Int(c.version), token, engine.Int(c.created), engine.Int(c.moved), engine.Text(c.data)}
	return Row{ID: c.ID, Stored: stored}
}
