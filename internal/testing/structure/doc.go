// Package structure tests the repository as a whole: the layers of its packages, rules of style, and the links and code
// excerpts of its docs.
package structure
