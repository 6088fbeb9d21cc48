package process

// A mistake of the program comes again with each job, so the log names it once for each definition. Work that is
// lost has to be found again, so the log names its ids.

type mistake struct{ definition, text string }

// IsNewMistake reports true the first time that it is asked about a text for a definition.
func (p *Process) IsNewMistake(definition, text string) bool {
	_, isKnown := p.mistakes.LoadOrStore(mistake{definition, text}, nil)
	return !isKnown
}

// WarnOfMistake logs a mistake that is new, with the execution that has met it.
func (p *Process) WarnOfMistake(definition, id, text string, attrs ...any) {
	if p.IsNewMistake(definition, text) {
		p.Log.With("definition", definition, "execution", id).Warn(text, attrs...)
	}
}

// mostNamed bounds a line of the log.
const mostNamed = 100

// NameLost returns the attributes of a line about one or more events, which were for these executions.
func NameLost(ids []string) []any {
	attrs := []any{"count", len(ids), "execution", ids[len(ids)-1]}
	if len(ids) > 1 {
		attrs = append(attrs, "executions", ids[max(0, len(ids)-mostNamed):])
	}
	if len(ids) > mostNamed {
		attrs = append(attrs, "unnamed", len(ids)-mostNamed)
	}
	return attrs
}
