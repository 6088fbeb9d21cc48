package record

// KeptPrefix begins the names of the rows among an event's checkpoints that hold what its handler has asked for.
const KeptPrefix = OwnPrefix + "kept/"

// KeptByCursors is the name under which the cursors of a workflow's step hold the same. Every release leaves it there
// until the step succeeds.
const KeptByCursors = KeptPrefix + "all"
