package process

// A mistake of the program comes again with each job, so the log names it once for each definition.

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
