//go:build (go1.27 && goexperiment.jsonv2) || go1.28

package jsontype

import (
	"encoding"
	v1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"reflect"
)

// HasV2 tells whether encoding/json obeys the methods and tags of encoding/json/v2.
const HasV2 = true

var v2Methods = methods{
	marshal:   []reflect.Type{reflect.TypeFor[json.MarshalerTo](), reflect.TypeFor[encoding.TextAppender]()},
	unmarshal: []reflect.Type{reflect.TypeFor[json.UnmarshalerFrom]()},
}

// WritesInvalidText reports whether v has a v2 method that writes text which is not valid UTF-8.
// encoding/json must be able to encode v.
func WritesInvalidText(v any) bool {
	switch v.(type) {
	case json.MarshalerTo, encoding.TextAppender:
		_, err := json.Marshal(v, v1.DefaultOptionsV1(), jsontext.AllowInvalidUTF8(false))
		return err != nil
	}
	return false
}
