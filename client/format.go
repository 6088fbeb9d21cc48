package client

import (
	"context"
	"encoding/base64"
	"math"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store/engine"
)

// rqlite's JSON loses information about bytes in two ways. A blob is sent in base64 by default, which cannot be told from a
// text. And a blob from an expression, an untyped column or a text column is sent as a text, in which every byte that is
// not UTF-8 is replaced. For the application's statements, the client avoids the first loss and reports the second
// where it can.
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
// escapes neither, so its replacements cannot be detected.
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
