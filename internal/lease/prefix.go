package lease

// TokenPrefix begins the tokens of package coordination since store schema 4. During a rolling
// upgrade it tells the processes of earlier releases apart, whose tokens have none.
const TokenPrefix = "v2."
