package record

import (
	"strconv"
	"strings"
	"time"
)

// A named limit has three sorts of rows in quorate_permits, which the column definition_id tells apart.
const (
	// NamedLimitPrefix and the limit's name are the definition of its ledgers. Their names are [RunningBound] and [RateBound],
	// with [ByGroup] if it has a By.
	NamedLimitPrefix = "quorate/limit/"
	// LimitUses has the [LimitNumbers] of the program. The name is the limit's, and the group a definition that uses it.
	LimitUses = "quorate/limit-uses"
	// LimitSettings has the [LimitNumbers] of one bound that were set at run time. The name is that of [SettingName].
	// The empty group stands for all that have no row.
	LimitSettings = "quorate/limit-settings"
)

// The two bounds of a named limit.
const (
	RunningBound = "running"
	RateBound    = "rate"
)

// ByGroup follows the name of a bound that has a By in the key of its ledgers. Its settings go by the name alone.
const ByGroup = " by group"

// SettingName returns the name of the rows that set a bound of a limit.
func SettingName(limit, bound string) string { return limit + " " + bound }

// LimitOfSetting returns the limit in what [SettingName] has returned.
func LimitOfSetting(name string) string { return name[:max(0, strings.LastIndexByte(name, ' '))] }

// LimitNumbers are those of a fleet.Limit. Per and Burst are set whenever Rate is.
type LimitNumbers struct {
	Running int           `json:"running,omitempty"`
	Rate    int           `json:"rate,omitempty"`
	Per     time.Duration `json:"per,omitempty"`
	Burst   int           `json:"burst,omitempty"`
	// Grouped tells that the limit has a By.
	Grouped bool `json:"grouped,omitempty"`
}

// Interval returns the time between two starts, or 0 if there is no rate.
func (n LimitNumbers) Interval() time.Duration {
	if n.Rate <= 0 || n.Per <= 0 {
		return 0
	}
	rate := time.Duration(n.Rate)
	return (n.Per + rate - 1) / rate
}

// String returns the numbers as operators write them, such as "running=5 rate=100/1m0s burst=10".
func (n LimitNumbers) String() string {
	var parts []string
	if n.Running > 0 {
		parts = append(parts, "running="+strconv.Itoa(n.Running))
	}
	if n.Rate > 0 {
		parts = append(parts, "rate="+strconv.Itoa(n.Rate)+"/"+n.Per.String())
	}
	if n.Burst > 1 {
		parts = append(parts, "burst="+strconv.Itoa(n.Burst))
	}
	return strings.Join(parts, " ")
}
