package joblist

import (
	"cmp"
	"encoding/json"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// Info is fleet.JobInfo, which describes its fields. With fleet.JobState for S, each converts to the other.
type Info[S ~string] struct {
	State                  S
	Attempts, AttemptsLeft int
	NextAttempt            time.Time
	Error                  string
	EarlierErrors          []string
	Stack                  string
	SentAt, FinishedAt     time.Time
	Input, Result          json.RawMessage
	BeganAt                time.Time
	Took                   time.Duration
	Process, Key           string
}

// Convert returns an Info with another type for its state.
func Convert[To, From ~string](info Info[From]) Info[To] {
	return Info[To]{
		State:         To(info.State),
		Attempts:      info.Attempts,
		AttemptsLeft:  info.AttemptsLeft,
		NextAttempt:   info.NextAttempt,
		Error:         info.Error,
		EarlierErrors: info.EarlierErrors,
		Stack:         info.Stack,
		SentAt:        info.SentAt,
		FinishedAt:    info.FinishedAt,
		Input:         info.Input,
		Result:        info.Result,
		BeganAt:       info.BeganAt,
		Took:          info.Took,
		Process:       info.Process,
		Key:           info.Key,
	}
}

// InfoOf describes the job of a waiting start. If start is nil, it describes the job that is stored in x.
func InfoOf[S ~string](x *store.Execution, start *store.InboxEntry) Info[S] {
	state := lifecycle.StateOfJob(x, start, time.Now())
	info := Info[S]{State: S(state)}
	if start != nil {
		info.Attempts, info.Error = lifecycle.FailuresOf(start)
		info.Error = cmp.Or(record.RefusedValue(start), info.Error)
		info.AttemptsLeft, info.EarlierErrors = lifecycle.AttemptsLeft(start), lifecycle.EarlierErrorsOf(start)
		info.SentAt = start.Event.CreatedTime.Truncate(time.Millisecond)
		if start.Err == nil {
			info.Input = json.RawMessage(record.Unpack(start.Event.Data))
		}
		if state == jobrows.Scheduled || state == jobrows.Retrying {
			info.NextAttempt = cmp.Or(start.RetryAt, start.At)
		}
		return info
	}
	job, _ := record.JobOf(x)
	return infoOfStored[S](x, job)
}

// infoOfStored describes the job that is stored as x, with the record job.
func infoOfStored[S ~string](x *store.Execution, job record.Job) Info[S] {
	state := lifecycle.StateOfJob(x, nil, time.Now())
	info := Info[S]{State: S(state)}
	info.Attempts = job.Attempts
	info.SentAt, info.FinishedAt = job.SentAt(), x.FinishedAt
	info.BeganAt, info.Took, info.Process = job.LastAttempt()
	if state == jobrows.Failed {
		info.Key = job.Key
		info.Stack = job.Stack
	}
	info.Error = x.Error
	if last := len(job.Errors) - 1; last >= 0 {
		info.Error = cmp.Or(x.Error, job.Errors[last])
		info.EarlierErrors = append(info.EarlierErrors, job.Errors[:last]...)
	}
	if job.Input != nil {
		info.Input = json.RawMessage(record.Unpack(*job.Input))
	}
	if state == jobrows.Done {
		info.Result = json.RawMessage(record.Unpack(x.Context))
	}
	return info
}
