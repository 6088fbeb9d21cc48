package client

import (
	"context"
	"encoding/base64"
	"errors"
	"math"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store/engine"
)

// rqlite's JSON loses information about bytes in two ways. A blob is sent in base64 by default, which cannot be told from a
// text. And a blob from an expression, an untyped column or a text column is sent as a text, in which every byte that is
// not UTF-8 is replaced. For the application's statements, the client avoids the first loss and reports the second.
//
// Quorate's own statements need neither. They read no blobs, and one row that another program has damaged must not fail
// a whole batch of loads.

// format says how to decode the values of a response.
type format struct {
	blobArrays      bool // Blobs are arrays of numbers, so every string is a text.
	refusesReplaced bool // A text with replaced bytes is an error.
	refusesBase64   bool // Outside text columns, a string is an error if it could be a blob as well as a text.
}

// isFromApplication reports whether the context belongs to a call by the application rather than by Quorate.
func isFromApplication(ctx context.Context) bool { return !enginectx.ByIndex.In(ctx) }

// askForExactValues makes the call ask for blobs as arrays, and refuse replaced bytes.
func (cl *call) askForExactValues(maxResponse int64) {
	// An array is up to three times as long as base64. The decoded rows are still held to the limit itself.
	cl.maxResponse = max(maxResponse, 3*min(maxResponse, math.MaxInt64/4))
	cl.wantsExactValues = true
	cl.query = "blob_array&" + cl.query
}

// format returns the format in which a server of the given version answers the call.
func (cl *call) format(v version) format {
	switch {
	case !cl.wantsExactValues:
		return format{}
	case cl.isWrite && v.before(blobArraysInWritesSince):
		return format{refusesReplaced: true, refusesBase64: true}
	}
	return format{blobArrays: !v.before(blobArraysSince), refusesReplaced: true}
}

// ambiguousBlob is the problem with a string that [format.refusesBase64] refuses.
var ambiguousBlob = "before rqlite " + blobArraysInWritesSince.String() + ", RETURNING sends a blob like a text: " +
	"return hex(x) for a blob, or CAST(x AS TEXT) for a text"

func isBase64(s string) bool {
	_, err := base64.StdEncoding.Strict().DecodeString(s)
	return err == nil
}

// hasReplacedBytes reports whether the server has replaced bytes in a valid JSON string. Its encoder writes the escape
// \ufffd for such a byte, but does not escape a U+FFFD that is really in the text. The encoder of Go 1.27
// escapes neither: see [Engine.checkReplacements].
func hasReplacedBytes(quoted string) bool {
	for {
		_, escape, found := strings.Cut(quoted, `\`)
		if !found {
			return false
		}
		if strings.HasPrefix(escape, "ufffd") {
			return true
		}
		quoted = escape[1:]
	}
}

// checkReplacements returns a [*DecodeError] if one of the application's results has a U+FFFD that may stand for replaced
// bytes. The character is real if the server marks its replacements, which a query for an invalid byte shows.
func (e *Engine) checkReplacements(ctx context.Context, results []engine.Result) error {
	if !isFromApplication(ctx) {
		return nil
	}
	suspect := findReplacementCharacter(results)
	if suspect == nil {
		return nil
	}
	// A follower could not forward the response to this query, so it goes to any node.
	_, err := e.query(ctx, engine.Stale, []engine.Statement{{SQL: "SELECT CAST(x'ff' AS TEXT)"}})
	if _, isMarked := errors.AsType[*DecodeError](err); isMarked {
		return nil
	}
	return errors.Join(suspect, causeOf(err))
}

func findReplacementCharacter(results []engine.Result) *DecodeError {
	for i, result := range results {
		for k, v := range result.Values {
			if text, isText := v.Text(); isText && strings.Contains(text, "\ufffd") {
				const problem = "rqlite may have replaced bytes that are not UTF-8: select hex() of the value instead"
				return &DecodeError{Statement: i, Column: result.Columns[k%len(result.Columns)], Problem: problem}
			}
		}
	}
	return nil
}

// blob reads an array of bytes. Its results are those of [parser.value].
func (p *parser) blob() (v engine.Value, problem string, err error) {
	var bytes strings.Builder
	err = p.array(func() error {
		p.Next()
		from := p.Pos
		if err := p.skip(); err != nil {
			return err
		}
		b, err := strconv.ParseUint(p.Text[from:p.Pos], 10, 8)
		if err != nil {
			problem = "not a scalar"
		}
		bytes.WriteByte(byte(b))
		return p.reserve(1)
	})
	return engine.Blob(bytes.String()), problem, err
}
