#!/usr/bin/env bash
# bulk.sh COMMIT [flags of peers] tells how much jobs in bulk have lost since a commit, by Send, by Enqueue and with a history.
# It compares the medians of against.sh. Run it in the root of the repository.
set -euo pipefail
commit=${1:?name a commit, such as RELEASE=9717ccf}
shift

ROUNDS=${ROUNDS:-5} bench/peers/against.sh "$commit" -only '^jobs \S+ quorate(-enqueue|-history|-reuse|-reuse-kept)?$' "$@" |
	tr -d ' ,' | awk -F'|' '$2 != "engine" { print $2, $3, $(NF-1), $4 }' | sort -k1,3 -k4,4g | awk '
	!($1 in isKnown) { isKnown[$1]; engines[++count] = $1 }
	{ row = $1 " " $2 " " $3; rates[row, ++rounds[row]] = $4 }

	function median(row, n) {
		n = rounds[row]
		if (n == 0) { print "no figures for " row > "/dev/stderr"; exit 1 }
		return (rates[row, int((n + 1) / 2)] + rates[row, int(n / 2) + 1]) / 2
	}
	function spread(row) { return 50 * (rates[row, rounds[row]] - rates[row, 1]) / median(row) }
	function compare(engine, what, name, against, allowed, row, loss) {
		row = engine " " name " current"
		against = engine " " against
		loss = 100 * (1 - median(row) / median(against))
		printf "%-9s %-40s %7.0f/s ±%2.0f%% against %7.0f/s ±%2.0f%%: loses %5.1f%%, may lose %2d%%%s\n",
			engine, what, median(row), spread(row), median(against), spread(against), loss, allowed, (loss > allowed ? "  TOO SLOW" : "")
	}
	END {
		for (i = 1; i <= count; i++) {
			compare(engines[i], "Send", "quorate", "quorate release", 5)
			compare(engines[i], "Enqueue", "quorate-enqueue", "quorate release", 5)
			compare(engines[i], "Enqueue with a history", "quorate-history", "quorate release", 20)
			# A history costs most where ids are reused. The commit has no such row, so this tree stands in for it.
			compare(engines[i], "reused ids: a history against none, now", "quorate-reuse-kept", "quorate-reuse current", 20)
		}
	}'
