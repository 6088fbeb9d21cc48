package selection

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/duration"
)

// ParseLimit reads the numbers of a limit, such as "running=5 rate=100/m burst=10".
func ParseLimit(text string) (l fleet.Limit, err error) {
	fields := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return unicode.IsSpace(r) || r == ',' })
	if len(fields) == 0 {
		return l, errors.New("no limit was given: write running=5, rate=100/m, or both")
	}
	seen := make(map[string]bool)
	for _, field := range fields {
		name, value, _ := strings.Cut(field, "=")
		switch {
		case seen[name]:
			err = errors.New("it is given twice")
		case name == "running":
			l.Running, err = parsePositive(value)
		case name == "burst":
			l.Burst, err = parsePositive(value)
		case name == "rate":
			l.Rate, l.Per, err = parseStarts(value)
		default:
			err = errors.New("it is none of running=5, rate=100/m and burst=10")
		}
		if err != nil {
			return fleet.Limit{}, fmt.Errorf("%q: %w", field, err)
		}
		seen[name] = true
	}
	if l.Burst > 0 && l.Rate == 0 {
		return fleet.Limit{}, errors.New("a burst needs a rate beside it")
	}
	return l, nil
}

func parsePositive(text string) (int, error) {
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 {
		return 0, errors.New("it needs a whole number of at least 1; to stop all work, pause the definition")
	}
	return n, nil
}

// parseStarts reads 10, 10/s, 100/m or 5/30s. per is 0 if the text has no unit.
func parseStarts(text string) (rate int, per time.Duration, err error) {
	number, unit, hasUnit := strings.Cut(text, "/")
	if rate, err = parsePositive(number); err != nil || !hasUnit {
		return rate, 0, err
	}
	if strings.IndexFunc(unit, unicode.IsLetter) == 0 {
		unit = "1" + unit
	}
	if per, err = duration.Parse(unit); err != nil || per == 0 {
		return 0, 0, errors.New("it is not a rate such as 10/s, 100/m or 5/30s")
	}
	return rate, per, nil
}
