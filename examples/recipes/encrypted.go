package recipes

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
)

// Sealed is a field of an input or a state that only the holder of its key can read.
type Sealed struct {
	Key  string // the key's name
	Text []byte
}

// Keys are AES keys by their names. To rotate, give all processes the new key, and then make it Current. Keep an old key
// while anything is stored that was sealed with it, which includes the failed jobs that you may want to mend.
type Keys struct {
	Current string
	ByName  map[string][]byte
}

func (k Keys) cipher(name string) (cipher.AEAD, error) {
	block, err := aes.NewCipher(k.ByName[name])
	if err != nil {
		return nil, fmt.Errorf("the key %q: %w", name, err)
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// Seal encrypts a text with the current key. Its result differs each time, so in a workflow call it inside a step.
func (k Keys) Seal(text string) (Sealed, error) {
	c, err := k.cipher(k.Current)
	if err != nil {
		return Sealed{}, err
	}
	return Sealed{Key: k.Current, Text: c.Seal(nil, nil, []byte(text), nil)}, nil
}

// Open decrypts a field with the key that has sealed it.
func (k Keys) Open(s Sealed) (string, error) {
	c, err := k.cipher(s.Key)
	if err != nil {
		return "", err
	}
	text, err := c.Open(nil, nil, s.Text, nil)
	return string(text), err
}

// Payout has an account number that neither the database nor the web UI shows.
type Payout struct {
	Cents int
	IBAN  Sealed
}

// DefinePayouts decrypts in the job. A worker that lacks the key fails the attempt, so the job waits for one that has it.
func DefinePayouts(f *fleet.Fleet, keys Keys, transfer func(iban string, cents int) error) *fleet.Method[Payout, struct{}] {
	return fleet.Job(f, "payout", func(_ context.Context, p Payout) (struct{}, error) {
		iban, err := keys.Open(p.IBAN)
		if err != nil {
			return struct{}{}, err
		}
		return struct{}{}, transfer(iban, p.Cents)
	})
}
