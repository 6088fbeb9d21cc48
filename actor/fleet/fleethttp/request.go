package fleethttp

import (
	"fmt"
	"mime"
	"net/http"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
)

// request is what a route needs of an HTTP request that the application has authorized.
type request struct {
	id           string // of the execution
	header       http.Header
	query        string
	body         []byte
	allowUnknown bool // the body may have fields that the payload's type lacks
}

// maxKey bounds the bytes of an Idempotency-Key.
const maxKey = 1024

// eventOf returns the payload of a request, and how to send it.
func eventOf[In any](r request) (in In, opts []fleet.SendOption, err error) {
	// A form on another site cannot send a JSON type, so this check prevents cross-site request forgery.
	if t, _, _ := mime.ParseMediaType(r.header.Get("Content-Type")); t != "application/json" && !strings.HasSuffix(t, "+json") {
		return in, nil, refusal(http.StatusUnsupportedMediaType, "Content-Type is not application/json")
	}
	if in, err = decode[In](r.body, r.allowUnknown); err != nil {
		return in, nil, refusal(http.StatusBadRequest, "the body "+err.Error())
	}
	// Where the store is full, the request fails at once instead of waiting for room.
	opts = []fleet.SendOption{fleet.Try()}
	if keys := r.header.Values("Idempotency-Key"); len(keys) > 0 {
		key := keys[0]
		// The key may come in double quotes or bare. Unquote alone would also strip other quotes.
		if bare, err := strconv.Unquote(key); err == nil && key[0] == '"' {
			key = bare
		}
		if len(keys) > 1 || key == "" || len(key) > maxKey {
			return in, nil, refusal(http.StatusBadRequest, fmt.Sprintf("Idempotency-Key is not one text of 1 to %d bytes", maxKey))
		}
		opts = append(opts, fleet.Once(key))
	}
	return in, opts, nil
}
