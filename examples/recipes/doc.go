// Package recipes has short answers to needs for which Quorate has no option, one in each file. Copy what you need.
//
//	go test -tags extra ./examples/recipes
package recipes
