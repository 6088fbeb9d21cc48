package plan

import (
	"errors"
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// A sender may want to know that its key was used for another request, which is then no repetition. It describes its request
// by digests, and two requests are the same if they have a digest in common. The first request is kept behind the tokens of
// its kind (see once_kinds.go), and each later one renews that and reads it back:
//
//	~00016000/@HASH/KEY:KIND=DIGEST.DIGEST

// RequestKey holds those digests in the Meta of an event on its way to the store, which removes them. They are hexadecimal.
const RequestKey = "quorate_request"

// ErrOtherRequest is why such an event is not stored.
var ErrOtherRequest = errors.New("the key was used for another request")

const (
	requestMark, behindRequests = "=", ">"
	digestSeparator             = "."
	requestColumn               = "quorate_request"

	requestRows = `WITH w(own,other,request) AS (VALUES {(?,?,?)})`
	isRequestOf = `r.token>w.own||'` + requestMark + `' AND r.token<w.own||'` + behindRequests + `'`
)

// Both statements follow the one that stores the tokens of the kind. A key that has none gets no request either.
var (
	// The update changes nothing. It makes the statement return a token that was there.
	requestSQLite = NewText("send", requestRows+`,h AS (SELECT w.own,w.other,coalesce(substr(min(r.token),length(w.own)+1),w.request) AS request`+
		` FROM w JOIN quorate_sent s ON s.token=w.own LEFT JOIN quorate_sent r ON `+isRequestOf+` GROUP BY w.own,w.other,w.request)`+
		` INSERT INTO quorate_sent(token) SELECT h.own||h.request FROM h UNION ALL SELECT h.other||h.request FROM h WHERE true`+
		` ON CONFLICT(token) DO UPDATE SET token=excluded.token RETURNING token AS `+requestColumn)
	requestPostgres = NewText("send", requestRows+`,h AS MATERIALIZED (SELECT w.own,w.other,`+
		`coalesce((SELECT substr(r.token,length(w.own)+1) FROM quorate_sent r WHERE `+isRequestOf+` ORDER BY r.token LIMIT 1),w.request) AS request`+
		` FROM w WHERE (SELECT 1 FROM quorate_sent s WHERE s.token=w.own LIMIT 1)=1)`+
		`,i AS (INSERT INTO quorate_sent(token) SELECT unnest(ARRAY[h.own||h.request,h.other||h.request]) FROM h ON CONFLICT(token) DO NOTHING RETURNING token)`+
		` SELECT h.own||h.request AS `+requestColumn+` FROM h`).withArrays()
)

// addRequest stores the request of w, if it has one.
func (p *Plan) addRequest(w *Write) {
	if len(w.Request) == 0 {
		return
	}
	text := requestSQLite
	if p.traits.Dialect == engine.PostgreSQL {
		text = requestPostgres
	}
	p.addAs(text, request, w, engine.Text(w.KindTokens[0]), engine.Text(w.KindTokens[1]), engine.Text(requestMark+strings.Join(w.Request, digestSeparator)))
}

// readRequests sets IsOtherRequest.
func (p *Plan) readRequests(results []engine.Result) {
	r := p.rowsOf(request)
	if r.Count == 0 {
		return
	}
	stored := make(map[string][]string, r.Len())
	for _, result := range results[r.First : r.First+r.Count] {
		for i := range result.Len() {
			text, _ := result.Row(i)[0].Bytes()
			token, digests, _ := strings.Cut(text, requestMark)
			stored[token] = strings.Split(digests, digestSeparator)
		}
	}
	for _, w := range p.writes {
		if w.Kind == KindSend && len(w.Request) > 0 {
			first, isKnown := stored[w.KindTokens[0]]
			w.IsOtherRequest = isKnown && !slices.ContainsFunc(w.Request, func(digest string) bool { return slices.Contains(first, digest) })
		}
	}
}
