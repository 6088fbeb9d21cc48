package record

import (
	"strconv"
	"strings"
	"time"
)

// A named limit has three kinds of rows in quorate_permits, which differ in the column definition_id.
const (
	// NamedLimitPrefix, followed by the limit's name, is the definition of the limit's ledgers. The ledgers are named
	// [RunningBound] and [RateBound], followed by [ByGroup] if the limit has a By.
	NamedLimitPrefix = "quorate/limit/"
	// LimitUses is the definition of the rows with the [LimitNumbers] that the program declares. Each row has the
	// limit's name, and its group is a definition that uses the limit.
	LimitUses = "quorate/limit-uses"
	// LimitSettings is the definition of the rows with the [LimitNumbers] that were set for one bound at run time.
	// [SettingName] returns their name. The row with the empty group applies to all groups without a row.
	LimitSettings = "quorate/limit-settings"
)

// The two bounds of a named limit.
const (
	RunningBound = "running"
	RateBound    = "rate"
)

// ByGroup follows a bound's name in the key of its ledgers if the limit has a By. Settings use the name without it.
const ByGroup = " by group"

// SettingName returns the name of the rows that set a bound of a limit.
func SettingName(limit, bound string) string { return limit + " " + bound }

// LimitOfSetting extracts the limit's name from a result of [SettingName].
func LimitOfSetting(name string) string { return name[:max(0, strings.LastIndexByte(name, ' '))] }

// LimitNumbers are the numbers of a fleet.Limit. Per and Burst are set whenever Rate is.
type LimitNumbers struct {
	Running int           `json:"running,omitempty"`
	Rate    int           `json:"rate,omitempty"`
	Per     time.Duration `json:"per,omitempty"`
	Burst   int           `json:"burst,omitempty"`
	// Grouped is true if the limit has a By.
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
