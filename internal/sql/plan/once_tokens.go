package plan

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// An event whose sender chose its id is accepted once. Its token consists of that id and the
// period of time in which it was sent, and sorts behind all others. It is left behind for two
// periods, so that another sending finds one of them within a day, also if the clocks of the
// two processes differ.

const (
	clockError = 3 * time.Hour
	// OncePeriod is the length of a period.
	OncePeriod = 24*time.Hour + 2*clockError
)

func oncePeriod(t time.Time) int64 { return t.Unix() / int64(OncePeriod/time.Second) }

func onceToken(period int64, key string) string { return fmt.Sprintf("~%08d/%s", period, key) }

// splitToken returns what onceToken was given.
func splitToken(token string) (period int64, key string) {
	digits, key, _ := strings.Cut(strings.TrimPrefix(token, "~"), "/")
	period, _ = strconv.ParseInt(digits, 10, 64)
	return period, key
}

// ExpiredKeys returns the tokens and links of the periods that have ended on every clock.
func ExpiredKeys(now time.Time) Tokens {
	return Tokens{"~", onceToken(oncePeriod(now.Add(-clockError)), "")}
}

// OnceTokens returns the tokens of an event that is accepted once. The first tells whether it
// was sent before. Both are left behind.
func OnceTokens(now time.Time, key string) (token, other string) {
	period := oncePeriod(now)
	beside := period + 1
	if oncePeriod(now.Add(-clockError)) < period {
		beside = period - 1
	}
	return onceToken(period, key), onceToken(beside, key)
}

// The tokens of a key do not tell its execution. So a third one, the link, lets the deletion of
// an execution find them. It is forgotten with the later of the two.

func linkPrefix(execution string) string {
	sum := sha256.Sum256([]byte(execution))
	return "@" + hex.EncodeToString(sum[:12]) + "/"
}

// link returns the link of an event that is accepted once.
func (w *Write) link() string {
	period, key, _ := strings.Cut(max(w.Token, w.SecondToken), "/")
	return period + "/" + linkPrefix(w.Plain.Sends[0].ID) + key
}

// OnceLinks returns where the links of an execution are, as far as their keys still count.
func OnceLinks(now time.Time, execution string) []Tokens {
	var ranges []Tokens
	prefix := linkPrefix(execution)
	for period := oncePeriod(now.Add(-clockError)); period <= oncePeriod(now.Add(clockError))+1; period++ {
		from := onceToken(period, prefix)
		ranges = append(ranges, Tokens{from, from + "g"}) // behind all digits
	}
	return ranges
}

// LinkedTokens returns a link and the tokens that it stands for.
func LinkedTokens(link string) []string {
	period, rest := splitToken(link)
	_, key, _ := strings.Cut(rest, "/")
	return []string{link, onceToken(period, key), onceToken(period-1, key)}
}
