package fleettest

import "time"

func init() { standstill = 3 * time.Second }

var CheckHeader = checkHeader
