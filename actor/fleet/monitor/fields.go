package monitor

import (
	"html/template"
	"net/url"
	"strconv"
	"strings"
	"unicode/utf8"
)

// formFunctions are those with which the templates write forms. Each form that changes something begins with <form {{changes}}>.
var formFunctions = template.FuncMap{
	"changes": func() template.HTMLAttr { return newTicket().attributes() },
	"field":   field,
}

// quotedSuffix ends the name of a field whose value is a string literal of Go.
const quotedSuffix = ".quoted"

// field returns the name and value of an input. A browser changes line breaks in a hidden input, and removes them from a
// visible one. So a value is quoted if it would not come back unchanged.
func field(name, value string) template.HTMLAttr {
	if strings.ContainsAny(value, "\r\n\x00") || !utf8.ValidString(value) {
		name, value = name+quotedSuffix, strconv.Quote(value)
	}
	return template.HTMLAttr(`name="` + template.HTMLEscapeString(name) + `" value="` + template.HTMLEscapeString(value) + `"`)
}

// unquoted undoes [field]. A value whose quotes the operator has removed counts as it was typed.
func unquoted(fields url.Values) url.Values {
	plain := make(url.Values, len(fields))
	for name, values := range fields {
		name, isQuoted := strings.CutSuffix(name, quotedSuffix)
		for _, value := range values {
			if isQuoted {
				value = unquote(value)
			}
			plain.Add(name, value)
		}
	}
	return plain
}

// unquote returns the value of a string literal. Any other text stays as it is.
func unquote(text string) string {
	if value, err := strconv.Unquote(text); err == nil && text[0] == '"' {
		return value
	}
	return text
}
