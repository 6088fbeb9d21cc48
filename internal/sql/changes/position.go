package changes

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store/engine"
)

// ErrPositionLost is documented in package store.
var ErrPositionLost = errors.New("the watch's position is lost; watch again from the empty position")

// position tells which changes of a definition a watcher has. Programs store it, so its JSON must stay readable.
type position struct {
	Definition string `json:"d"`
	// Seq is the highest number that was read.
	Seq int64 `json:"s"`
	// Open has the transactions up to Seq that may have unread rows, each with the id after which those begin.
	Open map[int64]string `json:"o,omitempty"`
	Mark mark             `json:"m"`
	// Selection is the [selection.digest] of the watch. It is empty in a cursor, so that all watches can share reads.
	Selection string `json:"p,omitempty"`
}

// mark is one write to a row of quorate_marks.
type mark struct {
	Token  string `json:"t"`
	Writes int64  `json:"w"`
}

func (p position) String() string {
	text, _ := json.Marshal(p) // cannot fail for these types
	return base64.RawURLEncoding.EncodeToString(text)
}

// maxPosition is far above the size of a position with as many open transactions as a server can have.
const maxPosition = 1 << 20

// parsePosition refuses whatever the database would, because a refusal would fail the other watchers of the request too.
func parsePosition(definition string, selected selection, text string) (position, error) {
	var p position
	decoded, err := base64.RawURLEncoding.DecodeString(text)
	isValid := err == nil && len(text) <= maxPosition && json.Unmarshal(decoded, &p) == nil && ids.IsUnder(p.Mark.Token, "")
	for _, id := range p.Open {
		isValid = isValid && !strings.Contains(id, "\x00")
	}
	switch {
	case !isValid:
		return position{}, &engine.InvalidError{Field: "position", Reason: "is not one that Watch has yielded"}
	case p.Definition != definition:
		return position{}, &engine.InvalidError{Field: "position", Reason: "belongs to another definition"}
	case p.Selection != selected.digest():
		return position{}, &engine.InvalidError{Field: "position", Reason: "belongs to a watch with other prefixes"}
	}
	p.Selection = ""
	return p, nil
}

// low returns the number below which all changes have been read.
func (p position) low() int64 {
	low := p.Seq + 1
	for tx := range p.Open {
		low = min(low, tx)
	}
	return low
}

// advanced returns the position after a read on PostgreSQL, in whose snapshot some transactions were running. The read
// returned the unread rows up to last, or all of them if it was not cut short.
func (p position) advanced(last Row, isCut bool, running string) position {
	open := make(map[int64]string)
	if isCut {
		maps.Copy(open, p.Open)
		maps.DeleteFunc(open, func(tx int64, _ string) bool { return tx < last.seq })
		open[last.seq] = last.ID
	}
	p.Seq, p.Open = max(p.Seq, last.seq), open
	for text := range strings.SplitSeq(running, ",") {
		if tx, err := strconv.ParseInt(text, 10, 64); err == nil && tx <= p.Seq {
			open[tx] = ""
		}
	}
	return p
}
