package record

// SavedRequestsPrefix begins the names of the checkpoint rows that hold a handler's requests: the sends, timers and
// other effects of the work that a later attempt skips.
const SavedRequestsPrefix = OwnPrefix + "kept/"

// SavedRequestsCursor names the entry that holds a workflow step's requests, among the step's cursors. Every release
// leaves that entry in place until the step succeeds.
const SavedRequestsCursor = SavedRequestsPrefix + "all"

// SendsCursor names the cursor in which release 0.13 recorded what a failed attempt had sent. It is hidden from the
// application, and is removed with the other cursors of its event or step.
const SendsCursor = OwnPrefix + "sends"
