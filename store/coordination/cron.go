package coordination

import (
	"errors"
	"time"

	"github.com/quorate/quorate/internal/base/cron"
)

// CronError describes an invalid cron expression. It matches [ErrInvalid].
type CronError struct {
	// Expr is the expression.
	Expr string
	// Field is the name of the field at fault, or empty.
	Field string
	// Reason says what is wrong with it.
	Reason string
}

// Error returns a message with the cron expression and what is wrong with it.
func (e *CronError) Error() string { return (*cron.Error)(e).Error() }

// Is reports whether target is ErrInvalid.
func (e *CronError) Is(target error) bool { return target == ErrInvalid }

func parseSpec(spec string, loc *time.Location) (cron.Schedule, error) {
	ticks, err := cron.Parse(spec, loc)
	if e, ok := errors.AsType[*cron.Error](err); ok {
		return nil, (*CronError)(e)
	}
	return ticks, err
}
