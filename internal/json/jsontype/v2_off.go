//go:build !((go1.27 && goexperiment.jsonv2) || go1.28)

package jsontype

// HasV2 tells whether encoding/json obeys the methods and tags of encoding/json/v2.
const HasV2 = false

var v2Methods methods

// WritesInvalidText reports false, because this encoding/json calls no v2 method.
func WritesInvalidText(any) bool { return false }
