// Package topic narrows the notifications of the inbox, so that an event wakes the process that owns
// its slot and no other.
//
// Topics are a hint in the context of an engine's Exec or Listen (see package enginectx), and an
// engine that ignores them is still correct. A notification without topics is a broadcast, which wakes
// every listener. Listeners without topics get only broadcasts, for which a [Pacer] provides.
//
// So all processes are woken by a commit with events for more than [Max] slots; by SendTx on PostgreSQL, Replay and
// another language's pg_notify; and on SQLite by about four commits a second while events flow.
//
// A topic is a slot's number, with four bits of its definition's hash. It is a channel on PostgreSQL and a file on
// SQLite, so other processes are not even scheduled.
package topic

import "strconv"

// Channel is the channel whose notifications have topics.
const Channel = "quorate_inbox"

// WorkspaceChannel wakes the subscriptions of workspaces. It has no topics.
const WorkspaceChannel = "quorate_workspaces"

// Max is the most topics that a notification names. With more, a broadcast is cheaper.
const Max = 16

// Topic stands for the slots of one number in a sixteenth of all definitions. That bounds what a
// listener has to register.
type Topic uint16

// Of returns the topic of a slot. Processes of different releases have to agree on it.
func Of(slot int64) Topic { return Topic(slot>>8&15<<6 | slot&63) }

// String returns the name of the topic's own channel.
func (t Topic) String() string { return Channel + "_" + strconv.Itoa(int(t)) }
