package plan

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// An event with a deduplication key is accepted once. Its token consists of the current period and the key, and sorts
// after all other tokens. The sender stores tokens for two adjacent periods, so that a repetition within a day finds
// one of them, even if the senders' clocks differ.

const (
	clockError = 3 * time.Hour
	// OncePeriod is the length of a period.
	OncePeriod = 24*time.Hour + 2*clockError
)

func oncePeriod(t time.Time) int64 { return t.Unix() / int64(OncePeriod/time.Second) }

func onceToken(period int64, key string) string { return fmt.Sprintf("~%08d/%s", period, key) }

// splitToken is the inverse of onceToken.
func splitToken(token string) (period int64, key string) {
	digits, key, _ := strings.Cut(strings.TrimPrefix(token, "~"), "/")
	period, _ = strconv.ParseInt(digits, 10, 64)
	return period, key
}

// ExpiredKeys returns the tokens and links of the periods that have ended on every clock.
func ExpiredKeys(now time.Time) Tokens {
	return Tokens{"~", onceToken(oncePeriod(now.Add(-clockError)), "")}
}

// OnceTokens returns the two tokens to store for a deduplication key. The event is a duplicate if the first already
// exists.
func OnceTokens(now time.Time, key string) (token, other string) {
	period := oncePeriod(now)
	adjacent := period + 1
	if oncePeriod(now.Add(-clockError)) < period {
		adjacent = period - 1
	}
	return onceToken(period, key), onceToken(adjacent, key)
}

// A key's tokens do not identify its execution. A third token, the link, lets the deletion of an execution find them.
// It expires with the later of the two.

func linkPrefix(execution string) string {
	sum := sha256.Sum256([]byte(execution))
	return "@" + hex.EncodeToString(sum[:12]) + "/"
}

// link returns the link of an event that is accepted once.
func (w *Write) link() string {
	period, key, _ := strings.Cut(max(w.Token, w.SecondToken), "/")
	return period + "/" + linkPrefix(w.Plain.Sends[0].ID) + key
}

// OnceLinks returns the ranges that contain the links of an execution's unexpired keys.
func OnceLinks(now time.Time, execution string) []Tokens {
	var ranges []Tokens
	prefix := linkPrefix(execution)
	for period := oncePeriod(now.Add(-clockError)); period <= oncePeriod(now.Add(clockError))+1; period++ {
		from := onceToken(period, prefix)
		ranges = append(ranges, Tokens{from, from + "g"}) // "g" sorts after all hexadecimal digits.
	}
	return ranges
}

// LinkedTokens returns a link and the tokens that it stands for.
func LinkedTokens(link string) []string {
	period, rest := splitToken(link)
	_, key, _ := strings.Cut(rest, "/")
	return []string{link, onceToken(period, key), onceToken(period-1, key)}
}
