package record

// SavedRequestsPrefix begins the names of the checkpoint rows that hold a handler's requests: the sends, timers and
// other effects of the work that a later attempt skips.
const SavedRequestsPrefix = OwnPrefix + "kept/"

// SavedRequestsCursor names the entry that holds a workflow step's requests, among the step's cursors. Every release
// leaves that entry in place until the step succeeds.
const SavedRequestsCursor = SavedRequestsPrefix + "all"

// SendsCursor names the cursor that records what the earlier attempts of a handler or a workflow step have sent outside
// their commit.
const SendsCursor = OwnPrefix + "sends"
