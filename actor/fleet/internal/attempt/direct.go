package attempt

// direct handles a call that has no row. So it records nothing: unless the commit is stored, the call goes
// through the inbox, and a failure shows again there.
func (a *Attempt) direct() {
	if !a.Host.Begin() {
		return
	}
	out := a.Executor.Handle(append(a.one[:0], &a.Task.Direct.Entry))
	if a.Host.Returned(); out.Handled == 0 || a.Host.Cancelled() {
		return
	}
	var err error
	a.result.Stopped, a.result.Set, err = a.Executor.Commit()
	a.result.Doubt = err != nil
}
