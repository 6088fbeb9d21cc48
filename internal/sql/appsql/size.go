package appsql

import "encoding/json"

// Size returns about how many bytes the statement's text and arguments take.
func (s *Statement) Size() int {
	n := len(s.SQL)
	for _, arg := range s.Args {
		switch arg := arg.(type) {
		case string:
			n += len(arg)
		case []byte:
			n += len(arg)
		case json.RawMessage:
			n += len(arg)
		case Array:
			n += len(arg)
		}
	}
	return n
}
