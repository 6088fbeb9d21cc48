// Package roundtriptest holds black-box tests of fleets whose database is far away, in fake time. Only requests take
// time there, so a duration is a count of round trips.
package roundtriptest
