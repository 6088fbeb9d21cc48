package compat

import "regexp"

var sendGuard = regexp.MustCompile(`(?s)BEGIN\s+IF coalesce\(nullif\(current_setting\('role'\).*?END IF;\s+END IF;`)

// WithoutSendGuard removes the check of the caller's rights from a definition of quorate_send. Earlier releases lack it,
// within the same version of the schema.
func WithoutSendGuard(definition string) string {
	return sendGuard.ReplaceAllString(definition, "BEGIN")
}
