package fleethttp

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"mime"
	"net/http"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/internal/json/strictjson"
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
func eventOf[In any](ctx context.Context, r request) (_ context.Context, in In, opts []fleet.SendOption, err error) {
	// A form on another site cannot send a JSON type, so this check prevents cross-site request forgery.
	if t, _, _ := mime.ParseMediaType(r.header.Get("Content-Type")); t != "application/json" && !strings.HasSuffix(t, "+json") {
		return ctx, in, nil, refusal(http.StatusUnsupportedMediaType, "Content-Type is not application/json")
	}
	if in, err = decode[In](r.body, r.allowUnknown); err != nil {
		return ctx, in, nil, refusal(http.StatusBadRequest, "the body "+err.Error())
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
			return ctx, in, nil, refusal(http.StatusBadRequest, fmt.Sprintf("Idempotency-Key is not one text of 1 to %d bytes", maxKey))
		}
		opts = append(opts, fleet.Once(key))
		// A repetition may have other white space or unknown fields, so its payload is compared. The payload's type may
		// have changed since the first request, so its body is compared too.
		payload, _ := strictjson.Marshal(in) // The send reports this error.
		ctx = process.WithRequest(ctx, digest(key, payload), digest(key, string(r.body)))
	}
	return ctx, in, opts, nil
}

// digest includes the key, so that what is stored does not show which requests were alike.
func digest(key, text string) string {
	mac := hmac.New(sha256.New, []byte(key))
	_, _ = io.WriteString(mac, text) // never fails
	return hex.EncodeToString(mac.Sum(nil)[:16])
}
