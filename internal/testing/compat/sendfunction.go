package compat

import "regexp"

var (
	sendGuard = regexp.MustCompile(`(?s)BEGIN\s+IF coalesce\(nullif\(current_setting\('role'\).*?END IF;\s+END IF;`)
	sendKey   = regexp.MustCompile(`(?s)IF once<>'' THEN.*?IF jsonb_typeof|coalesce\(',"quorate_once":.*?,''\)\|\|\s+`)
)

// WithoutSendRewrites removes the check of the caller's rights from a definition of quorate_send, and the handling of its key.
// Earlier releases lack the first, and differ in the second, within the same version of the schema.
func WithoutSendRewrites(definition string) string {
	return sendKey.ReplaceAllString(sendGuard.ReplaceAllString(definition, "BEGIN"), "")
}
