package plan

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// A key may protect what an execution sends from being sent again by its retry. Such a key must last while its sender has work
// left, even if the receiver has long finished. Its digest therefore begins like those of all such keys of that sender, so that
// a renewal finds them without a link.

const (
	// senderMark encloses the sender's id in a key. No key from SQL or from an HTTP header can have it.
	senderMark         = "\x00"
	senderDigestLength = 12
)

// KeyOfSender returns a key that lasts while an event of the execution sender is due or parked.
func KeyOfSender(sender, key string) string { return senderMark + sender + senderMark + key }

// DigestOfKey returns what stands for a key in its tokens.
func DigestOfKey(scope, key string) string {
	sum := sha256.Sum256([]byte(scope + "/" + key))
	digest := hex.EncodeToString(sum[:16])
	rest, hasSender := strings.CutPrefix(key, senderMark)
	if !hasSender {
		return digest
	}
	sender, _, _ := strings.Cut(rest, senderMark)
	return senderDigest(sender) + digest[senderDigestLength:]
}

func senderDigest(sender string) string {
	sum := sha256.Sum256([]byte(sender))
	return hex.EncodeToString(sum[:senderDigestLength/2])
}

// SentIn returns the ranges that have the tokens and receipts of a sender's keys in a period.
func SentIn(period int64, sender string) []Tokens {
	digest := senderDigest(sender)
	ofSends, ofEnqueues := onceToken(period, digest), onceToken(period, DefinitionKey(digest))
	return []Tokens{{ofSends, ofSends + "g"}, {ofEnqueues, ofEnqueues + "g"}} // "g" sorts after all hexadecimal digits.
}

// RowsOfSent returns the rows of [RenewTokens] that renew a token from those ranges. A receipt names its receiver, so it gets
// its link too, by which an erasure finds it. The key of a send needs no tokens for its kind, because it is used for only one.
func (r Renewal) RowsOfSent(token string) []engine.Value {
	period, key := splitToken(token)
	if _, receiver, isReceipt := ParseReceipt(token); isReceipt {
		return r.Rows(onceToken(period, linkPrefix(receiver)+key))
	}
	old := engine.Text(token)
	return []engine.Value{engine.Text(onceToken(int64(r)-1, key)), old, engine.Text(onceToken(int64(r), key)), old}
}
