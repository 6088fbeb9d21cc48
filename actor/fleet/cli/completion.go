package cli

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
)

// completeCommand is what the scripts call, with the words up to the cursor. They fall back to file
// names if it prints nothing.
const completeCommand = "__complete"

var completionScripts = map[string]string{
	"bash": `_quorate() {
  COMPREPLY=($(quorate __complete "${COMP_WORDS[@]:1:COMP_CWORD}"))
}
complete -o default -F _quorate quorate
`,
	"zsh": `_quorate() {
  local -a found
  found=($(quorate __complete "${(@)words[2,CURRENT]}"))
  if (( $#found )); then compadd -a found; else _files; fi
}
compdef _quorate quorate
`,
	"fish": `function __quorate_complete
  set -l current (commandline -ct)
  quorate __complete (commandline -opc)[2..] "$current"
end
complete -c quorate -f -n 'count (__quorate_complete) >/dev/null' -a '(__quorate_complete)'
`,
}

// completion prints the completion script for a shell.
func completion(c *call) error {
	script, ok := completionScripts[c.args[0]]
	if !ok {
		return usagef("there is no completion for %q: use bash, zsh or fish", c.args[0])
	}
	_, err := io.WriteString(c.out, script)
	return err
}

// complete prints the candidates for the last of the words. It opens the database only for the names of definitions.
func complete(ctx context.Context, out io.Writer, env environment, typed []string) {
	if len(typed) == 0 {
		return
	}
	current := typed[len(typed)-1]
	for _, word := range candidates(ctx, env, typed[:len(typed)-1], current) {
		if strings.HasPrefix(current, "--") {
			word = "-" + word
		}
		if strings.HasPrefix(word, current) {
			fmt.Fprintln(out, word)
		}
	}
}

func candidates(ctx context.Context, env environment, before []string, current string) []string {
	set := new(flags).set()
	var k *command
	valueOf := "" // the flag whose value comes next
	arguments := 0
	for _, word := range before {
		switch f := set.Lookup(strings.TrimLeft(word, "-")); {
		case word == "=": // bash makes a word of it
		case valueOf == "db":
			env.db, valueOf = word, ""
		case valueOf != "":
			valueOf = ""
		case strings.HasPrefix(word, "-db="), strings.HasPrefix(word, "--db="):
			_, env.db, _ = strings.Cut(word, "=")
		case f != nil && word[0] == '-' && !isSwitch(f):
			valueOf = f.Name
		case k == nil:
			k, _ = findCommand(word)
		case !strings.HasPrefix(word, "-"):
			arguments++
		}
	}
	switch {
	case valueOf == "definition":
		return definitionsIn(ctx, env)
	case valueOf != "":
		return map[string][]string{"status": selection.StatusNames, "state": selection.StateNames(), "by": {"error"}, "limit": {"all"}}[valueOf]
	case strings.HasPrefix(current, "-"):
		names := []string{"-db", "-json"}
		if k != nil {
			for name := range strings.FieldsSeq(k.flags) {
				names = append(names, "-"+name)
			}
		}
		return names
	case k == nil:
		return commandNames()
	case k.name == "completion":
		return slices.Sorted(maps.Keys(completionScripts))
	case arguments == 0 && strings.HasPrefix(k.args, "DEFINITION"):
		return definitionsIn(ctx, env)
	}
	return nil
}

// completionTimeout is how long a shell may stand still.
const completionTimeout = 3 * time.Second

// definitionsIn returns nothing after an error. It leaves out the names that need quotes, since bash would insert them without.
func definitionsIn(ctx context.Context, env environment) (names []string) {
	ctx, cancel := context.WithTimeout(ctx, completionTimeout)
	defer cancel()
	c := &call{Context: ctx, flags: flags{db: env.db}, cluster: env.cluster}
	if env.db == "" || c.open(false) != nil {
		return nil
	}
	defer c.close()
	all, _ := c.Status(c)
	for _, s := range all {
		if argument(s.DefinitionID) == s.DefinitionID {
			names = append(names, s.DefinitionID)
		}
	}
	return names
}
