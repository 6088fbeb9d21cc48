// Package monitor is a web page that shows what a fleet does, and mends it.
//
//	page, err := monitor.New(f)
//	if err != nil {
//		return err
//	}
//	defer page.Close()
//	http.Handle("/fleet", page)
//
// It says first what fails, how late each definition is, and what is stuck and why. It lists and searches jobs
// and runs, shows each with its input, errors and steps, and does to one or many what the command quorate does.
//
// The page lives under one path, whichever you give it: all else is in the query, so it also works
// behind proxies that change the path. It needs no scripts, and loads nothing from elsewhere.
//
// By default it answers only requests from the machine itself, and changes nothing:
// see [WithAccess].
//
// # Searches and counts
//
// The key / goes to the search box. Each word must match. A search reads the newest 10,000 jobs that wait, as many that
// have ended, and as many earlier jobs of their ids. Whole ids, their prefixes and labels are found at any age. An id has
// labels once a handler has given it some. What [WithData] hides is not found, except for a whole label.
//
// The overview groups the latest 200 failed jobs by error. The lists of workers, schedules, limits and changes show up to
// 1,000 rows. A run's chart shortens the time in which no step works.
//
// Workers count the attempts for the charts of throughput. So those outlast retention and include jobs without a record,
// but no workflows. Each worker stores its sums every 15 seconds and when it stops, so a crash loses the seconds since
// then.
//
// # Changes
//
// The list holds still while rows are ticked. A ticked row is left out if the action would reach another job at its id.
// Unlike the CLI's, a change by state needs no definition.
//
// The page runs one change with a rate at a time. The overview has a button that stops it, and it ends with the process.
//
// # Gaps in timelines
//
//   - An event that is removed without a commit leaves no row: a discarded event, most strays, a rejected first
//     call.
//   - The parking of an execution's first event is not recorded. After a crash or an outage, a parking can appear
//     twice or not at all.
//   - An event that is replayed loses its due time. A timer then shows no wait, and a delayed event
//     counts from its send.
package monitor
