package cli

import (
	"flag"
	"fmt"
	"io"
	"strings"
)

const help = `quorate inspects and operates a fleet of durable executions.

  quorate [-db DATABASE] COMMAND [FLAGS] [ARGUMENTS]

DATABASE is the path of a SQLite file, http://node1:4001,http://node2:4001 for
rqlite, or postgres://user:password@host/db. It defaults to $QUORATE_DB, which
keeps a password out of the process list.
`

const helpEnd = `
For example:
  quorate jobs -state parked,failed -since 30m -retry
  quorate jobs -prefix acme/ -cancel
  quorate jobs -id ID -retry    # also runs a scheduled job now

"quorate help more" lists the other commands, such as run-now, erase and migrate.
"quorate help COMMAND" explains its flags. -json prints one JSON object per line.
A change that selects by filters shows the count and asks first; -yes confirms.

Exit codes: 0 done, 1 failed, 2 wrong usage, 3 not found (the database, an
execution), 4 not confirmed, 5 an alarm (status -late, check).
`

// helpGroup is a heading of the help, with the names of the commands under it.
type helpGroup struct {
	title string
	names []string
}

// everydayCommands are what "quorate help" describes. They have one way to try again and one to
// remove, so that a newcomer need not choose among verbs that sound alike.
var everydayCommands = []helpGroup{
	{"Inspect", []string{"status", "jobs", "show", "schedules", "serve"}},
	{"Change", []string{"enqueue", "retry", "cancel", "delete", "pause", "unpause"}},
}

// moreCommands are all the others, which "quorate help more" describes.
var moreCommands = []helpGroup{
	{"Inspect in detail", []string{"top", "list", "parked", "retrying", "outbox", "steps", "versions", "trace", "workers", "limits", "audit"}},
	{"Start", []string{"run-now", "send"}},
	{"Retry", []string{"mend", "restart", "replay", "retry-step"}},
	{"Remove", []string{"discard", "discard-message", "purge", "erase"}},
	{"Suspend or terminate", []string{"suspend", "resume", "terminate"}},
	{"Set limits", []string{"set-limit", "reset-limit"}},
	{"The database", []string{"migrate", "schema", "backup", "copy", "check"}},
	{"This program", []string{"completion", "version"}},
}

// printHelp lists the commands, or explains the one that follows "help".
func printHelp(out io.Writer, args []string) error {
	if len(args) < 2 || args[1] == "help" {
		return printOverview(out)
	}
	if args[1] == "more" {
		fmt.Fprintln(out, `"quorate help" lists the everyday commands. These are the others.`)
		return printGroups(out, moreCommands)
	}
	k, err := findCommand(args[1])
	if err != nil {
		return err
	}
	printCommandHelp(out, k)
	return nil
}

// printOverview describes the everyday commands.
func printOverview(out io.Writer) error {
	fmt.Fprint(out, help)
	if err := printGroups(out, everydayCommands); err != nil {
		return err
	}
	fmt.Fprint(out, helpEnd)
	return nil
}

func printGroups(out io.Writer, groups []helpGroup) error {
	for _, group := range groups {
		fmt.Fprintf(out, "\n%s:\n", group.title)
		for _, name := range group.names {
			k, err := findCommand(name)
			if err != nil {
				return err
			}
			usage := k.usage()
			if len(usage) > 20 {
				usage += "\n" + strings.Repeat(" ", 24)
			}
			printHelpRow(out, usage, k.does)
		}
	}
	return nil
}

func printCommandHelp(out io.Writer, k *command) {
	fmt.Fprintf(out, "quorate %s\n\n%s.\n", k.usage(), capitalize(k.does))
	if k.more != "" {
		fmt.Fprintf(out, "\n%s\n", k.more)
	}
	fmt.Fprintln(out, "\nFlags:")
	new(flags).set().VisitAll(func(f *flag.Flag) {
		if f.Name != "db" && k.takes(f.Name) {
			value, usage := flag.UnquoteUsage(f)
			printHelpRow(out, strings.TrimSpace("-"+f.Name+" "+value), usage)
		}
	})
}

func printHelpRow(out io.Writer, name, text string) {
	fmt.Fprintf(out, "  %-21s %s\n", name, text)
}

// usage returns the command's name with its arguments.
func (k *command) usage() string { return strings.TrimSpace(k.name + " " + k.args) }
