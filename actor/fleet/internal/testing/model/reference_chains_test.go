//go:build extra

package model

import "strings"

// This file is the reference for what jobs send, and for which tenant. In a chain, each job sends mails and then starts the next.

// hop is one job of a chain.
type hop struct {
	// Via is how it is started. ID is for viaSendTo, and Under for the forms of Enqueue.
	Via   via
	ID    string
	Under *string
	// Failures is how many of its attempts fail after they have sent the mails.
	Failures int
	Mails    []posting
}

// posting is one call that sends a mail. All of them use the same key and subject.
type posting struct {
	Via   via
	Under *string
}

type via string

const (
	viaEnqueue   via = "Enqueue"
	viaOnce      via = "Enqueue with Once"
	viaFor       via = "Enqueue with For"
	viaEnqueueTo via = "EnqueueTo"
	viaSendTo    via = "SendTo"
	// viaReplacing starts a job at the id of the one before, which has cancelled itself.
	viaReplacing via = "Cancel and SendTo"
)

// standing is what a job passes on.
type standing struct {
	// tenant scopes ids, keys and subjects. prefix begins the ids that the job generates, even without a tenant.
	tenant, prefix string
	isInherited    bool
}

// enqueued returns the standing of what s enqueues.
func (s standing) enqueued(under *string) standing {
	if under != nil {
		return standing{tenant: *under, prefix: *under}
	}
	return standing{s.tenant, s.prefix, s.prefix != ""}
}

func (s standing) next(h hop) standing {
	switch {
	case h.Via == viaReplacing:
		s.isInherited = s.isInherited && s.tenant == ""
		return s
	case h.Via != viaSendTo:
		return s.enqueued(h.Under)
	case s.tenant != "" && strings.HasPrefix(h.ID, s.tenant):
		return standing{tenant: s.tenant, prefix: s.tenant}
	}
	return standing{prefix: h.ID[:strings.LastIndex(h.ID, "/")+1]}
}

// postBook counts the mails by the prefix of their ids. No mail runs before all chains have ended, so a subject stays taken.
type postBook struct {
	mails map[string]int
	taken map[[2]string]bool
}

// follow notes the mails of a chain, and returns the standing of its last job.
func (b *postBook) follow(chain []hop) (s standing) {
	for _, h := range chain {
		s = s.next(h)
		for _, p := range h.Mails {
			b.post(p.Via, s.enqueued(p.Under), 1+h.Failures)
		}
	}
	return s
}

func (b *postBook) post(v via, mail standing, attempts int) {
	isTaken := b.taken[[2]string{string(v), mail.tenant}]
	b.taken[[2]string{string(v), mail.tenant}] = true
	switch {
	case v == viaEnqueue:
		b.mails[mail.prefix] += attempts
	case v == viaEnqueueTo, v == viaOnce && !isTaken:
		b.mails[mail.prefix]++
	case v == viaFor && !isTaken:
		b.mails[mail.tenant]++
	}
}
