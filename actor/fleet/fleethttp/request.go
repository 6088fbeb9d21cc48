package fleethttp

import (
	"fmt"
	"mime"
	"net/http"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
)

// request is one that the application has allowed.
type request struct {
	id           string
	header       http.Header
	query        string
	body         []byte
	allowUnknown bool
}

const maxKey = 1024

// eventOf returns the payload of a request, and how to send it.
func eventOf[In any](r request) (in In, opts []fleet.SendOption, err error) {
	// Forms of other sites cannot send these types.
	if t, _, _ := mime.ParseMediaType(r.header.Get("Content-Type")); t != "application/json" && !strings.HasSuffix(t, "+json") {
		return in, nil, refusal(http.StatusUnsupportedMediaType, "Content-Type is not application/json")
	}
	if in, err = decode[In](r.body, r.allowUnknown); err != nil {
		return in, nil, refusal(http.StatusBadRequest, "the body "+err.Error())
	}
	opts = []fleet.SendOption{fleet.Try()}
	if keys := r.header.Values("Idempotency-Key"); len(keys) > 0 {
		key := keys[0]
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
