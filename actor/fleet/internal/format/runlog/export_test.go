package runlog

const StoredRow = storedRow

var Encode = (*Entry).encode
