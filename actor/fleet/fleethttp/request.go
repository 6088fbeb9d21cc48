package fleethttp

import (
	"bytes"
	"encoding/json"
	"fmt"
	"mime"
	"net/http"
	"reflect"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet"
)

// request is one that the application has allowed.
type request struct {
	id           string
	header       http.Header
	body         []byte
	allowUnknown bool
}

const maxKey = 1024

func isScalar(k reflect.Kind) bool {
	return k == reflect.String || reflect.Bool <= k && k <= reflect.Float64
}

// eventOf returns the payload of a request, and how to send it.
func eventOf[In any](r request) (in In, opts []fleet.SendOption, err error) {
	// Forms of other sites cannot send these types.
	if t, _, _ := mime.ParseMediaType(r.header.Get("Content-Type")); t != "application/json" && !strings.HasSuffix(t, "+json") {
		return in, nil, refusal(http.StatusUnsupportedMediaType, "Content-Type is not application/json")
	}
	if !utf8.Valid(r.body) || !json.Valid(r.body) {
		return in, nil, refusal(http.StatusBadRequest, "the body is not one JSON value in UTF-8")
	}
	// JavaScript writes NaN as null, which the decoder would take for zero.
	if string(bytes.TrimSpace(r.body)) == "null" && isScalar(reflect.TypeFor[In]().Kind()) {
		return in, nil, refusal(http.StatusBadRequest, "the body does not fit: it is null")
	}
	d := json.NewDecoder(bytes.NewReader(r.body))
	if d.UseNumber(); !r.allowUnknown {
		d.DisallowUnknownFields()
	}
	if err := d.Decode(&in); err != nil {
		return in, nil, refusal(http.StatusBadRequest, "the body does not fit: "+err.Error())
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
