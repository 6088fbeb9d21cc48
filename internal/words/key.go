package words

import "strings"

// Key shortens an idempotency key to the name of its step or checkpoint, or else to the end of its event's id.
func Key(key string) string {
	if _, name, ok := strings.Cut(key, "/"); ok {
		return name
	}
	runes := []rune(key)
	return "event …" + string(runes[max(0, len(runes)-6):])
}
