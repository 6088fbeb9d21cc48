package monitor

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"html/template"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
)

// ticketLife is how long a form can be submitted, and so how long its submission has to be remembered.
const ticketLife = 24 * time.Hour

// ticket tells one form that a browser was sent from all others. It is in the address that the form is sent to.
type ticket struct {
	issued int64 // in seconds since 1970
	id     [16]byte
}

func newTicket() ticket {
	t := ticket{issued: time.Now().Unix()}
	rand.Read(t.id[:])
	return t
}

func (t ticket) String() string {
	return strconv.FormatInt(t.issued, 10) + "." + hex.EncodeToString(t.id[:])
}

func parseTicket(text string) (t ticket, ok bool) {
	issued, id, _ := strings.Cut(text, ".")
	t.issued, _ = strconv.ParseInt(issued, 10, 64)
	bytes, _ := hex.DecodeString(id)
	copy(t.id[:], bytes)
	return t, t.String() == text // which it is not after an error
}

// age is negative if the clock of the process that has issued the ticket is ahead.
func (t ticket) age() time.Duration { return time.Since(time.Unix(t.issued, 0)) }

// expiry is when the submission may be forgotten. It allows for clocks that differ.
func (t ticket) expiry() time.Time { return time.Unix(t.issued, 0).Add(ticketLife + time.Hour) }

// with returns the ticket for one way to fill in the form, since another button or row is another action.
func (t ticket) with(fields url.Values) ticket {
	sum := sha256.Sum256([]byte(t.String() + "?" + fields.Encode()))
	copy(t.id[:], sum[:])
	return t
}

// attributes returns those of a form that has the ticket. Without autocomplete="off", Back would restore the fields by their
// position, which may be that of another row by then.
func (t ticket) attributes() template.HTMLAttr {
	return template.HTMLAttr(`method="post" action="?form=` + t.String() + `" autocomplete="off"`)
}

// readTicket returns the ticket of the action that the request is for. A confirmation has that of the button that has led to
// it. Otherwise Back and a reload would ask the question again, and the second answer would count as a new action.
func (r *request) readTicket(text string) (ticket, error) {
	t, ok := parseTicket(text)
	switch {
	case !ok:
		return t, badRequest("The form could not be read. Nothing was changed.")
	case t.age().Abs() > ticketLife:
		return t, &refusal{http.StatusConflict, "This form is more than a day old. Open its page again. Nothing was changed."}
	case r.values.Has("sure"):
		return t, nil
	}
	return t.with(r.values), nil
}

// Confirms returns the attributes of the form of a question.
func (r *request) Confirms() template.HTMLAttr {
	if r.submission == nil {
		return newTicket().attributes()
	}
	return r.submission.ticket.attributes()
}
