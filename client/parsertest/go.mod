module github.com/quorate/quorate/client/parsertest

go 1.26.0

require (
	github.com/rqlite/sql v0.0.0-20260224021119-1b2524a41372 // as in the go.mod of rqlite 10.2.7
	parser.test/rqlite-8.23.0 v0.0.0
	parser.test/rqlite-8.43.4 v0.0.0
)

// A build can have only one version of a module, so the parsers of these releases get other names.
replace (
	parser.test/rqlite-8.23.0 => github.com/rqlite/sql v0.0.0-20240312185922-ffac88a740bd
	parser.test/rqlite-8.43.4 => github.com/rqlite/sql v0.0.0-20250623131620-453fa49cad04
)
