package engine

import "context"

// Notifier is an Engine whose database can wake its clients, as PostgreSQL does with LISTEN and
// NOTIFY. Notifications reduce polling, but correctness must not depend on them: they can be lost
// or spurious.
type Notifier interface {
	Engine

	// Notification returns a statement that sends a notification when its transaction commits. Run
	// it with Exec to wake the callers of Listen that passed the same channel name. The channel's
	// name consists of lower case letters and underscores. The statement's Result means nothing.
	Notification(channel string) Statement

	// Listen calls wake once when it starts listening, and then after notifications on the named
	// notification channel. Send those by executing the statement from Notification. Several
	// notifications may be merged into one call. wake must not block.
	//
	// Listen blocks until ctx ends or listening fails, and returns the reason. If notifications
	// cannot work, as behind a connection pooler, the error matches [errors.ErrUnsupported], and
	// retrying will not help.
	Listen(ctx context.Context, channel string, wake func()) error
}
