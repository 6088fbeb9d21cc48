// Package commands checks that a script does the same with this tree's CLI as with that of a release. It has only tests.
//
// The earlier release writes a SQLite file with work in every state: see internal/testing/compat/commands/populate.
// Each side migrates a copy
// of that, and adds the same work once more with its own worker, since a command may go by what only its own release
// stores. Then each command line runs on a fresh copy of each side's file. Both must exit with the same code, and change
// the rows of the same executions in the same way.
//
// The lines follow from the CLI's help. A new flag, or a new form of arguments, fails the test until lines_test.go has
// examples for it. What is printed is left to the tests of actor/fleet/cli.
//
// QUORATE_COMPARE=EARLIER..LATER chooses other commits. internal/testing/compat/breaks.txt lists the differences that are meant.
package commands
