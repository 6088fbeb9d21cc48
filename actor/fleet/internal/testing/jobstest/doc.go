// Package jobstest has black-box tests of sending, and of whole fleets. They run on each engine in fake time.
package jobstest
