package engine

// Troubled is an Engine that can report an ongoing problem, such as the reason why it is retrying
// requests.
type Troubled interface {
	Engine

	// Trouble returns the reason why requests are currently failing, or nil. The error matches a
	// reason, such as [ErrUnavailable], but not an outcome.
	Trouble() error
}
