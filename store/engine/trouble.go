package engine

// Troubled is an Engine that can report an ongoing problem, such as the reason why it is retrying
// requests.
type Troubled interface {
	Engine

	// Trouble returns the reason why requests are currently failing, such as an error that matches
	// [ErrUnavailable], or nil. The error is not about a particular request, so it does not match
	// [ErrNotApplied], [ErrApplied] or [ErrOutcomeUnknown].
	Trouble() error
}
