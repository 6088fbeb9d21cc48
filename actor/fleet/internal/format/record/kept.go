package record

// KeptPrefix begins the names of the checkpoint rows that hold a handler's requests: the sends, timers and other
// effects of the work that a later attempt skips.
const KeptPrefix = OwnPrefix + "kept/"

// KeptByCursors is the name of the entry among the cursors of a workflow's step that holds the step's requests. Every
// release leaves that entry in place until the step succeeds.
const KeptByCursors = KeptPrefix + "all"

// SendsCursor is the name of the cursor that tells what the earlier attempts of an event's handler, or of a workflow's step, have
// sent outside their commit.
const SendsCursor = OwnPrefix + "sends"
