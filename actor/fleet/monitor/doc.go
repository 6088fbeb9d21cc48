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
// # Gaps in timelines
//
//   - An event that is removed without a commit leaves no row: a discarded event, most strays, a rejected first
//     call.
//   - The parking of an execution's first event is not recorded. After a crash or an outage, a parking can appear
//     twice or not at all.
//   - An event that is replayed or delegated loses its due time. A timer then shows no wait, and a delayed event
//     counts from its send.
package monitor
