package plan

import "github.com/quorate/quorate/store/engine"

// Reply is the answer to a call, Expires in milliseconds since 1970.
type Reply struct {
	Call    string
	Expires int64
	Data    string
}

// The expiry is part of the primary key, so an expired reply that is still there is not in the way
// when its call's key is used again.
const (
	insertReplies = `INSERT INTO quorate_replies(execution_id,call_id,expires,data)`
	selectReplies = insertReplies + ` SELECT w.id,w.call_id,w.expires,w.data FROM w WHERE `
	keepReplies   = ` ON CONFLICT DO NOTHING`
	dropReplies   = `WITH w(seq,id,fingerprint,version,token,call_id,expires,data) AS (VALUES {(?,?,?,?,?,?,?,?)}) ` + selectReplies + isAsRead + ` AND `
)

var (
	replyOptimistic  = NewText("reply", insertReplies+` VALUES {(?,?,?,?)}`+keepReplies).withID()
	replyConditional = NewText("reply", `WITH w(id,call_id,expires,data) AS (VALUES {(?,?,?,?)}) `+selectReplies+isNotLost+keepReplies).withID()
	replyPostgres    = NewText("reply", `WITH w(id,token,call_id,expires,data) AS (VALUES {(?,?,?,?,?)}) `+selectReplies+isWinner+keepReplies).withID().withToken()

	// Only the transaction that removes an event answers it.
	replyDroppedSQLite   = NewText("reply", dropReplies+`(SELECT `+isSameEvent+` FROM quorate_inbox i WHERE i.seq=w.seq)`+keepReplies)
	replyDroppedPostgres = NewText("reply", dropReplies+`(SELECT `+isSameEventPostgres+` FROM quorate_inbox i WHERE i.seq=w.seq FOR UPDATE)`+keepReplies)
)

var lockCallsPostgres = NewText("lock", `WITH w(seq) AS (VALUES {(?)}) SELECT count((SELECT 1 FROM quorate_inbox i WHERE i.seq=w.seq FOR UPDATE)) AS n FROM w`)

// addCallLocks locks the events of commits that reply. Otherwise a drop could answer one of them after
// the commit has found it.
func (p *Plan) addCallLocks(commits []*Write) {
	for _, w := range commits {
		if w.SideEffects != nil && len(w.Replies) > 0 {
			for _, row := range w.Takes {
				p.add(lockCalls, nil, engine.Int(row.Seq))
			}
		}
	}
}
