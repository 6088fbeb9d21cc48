#!/usr/bin/env bash
# against.sh COMMIT [flags of peers] measures quick jobs with a commit and with this tree, in ROUNDS turns (3 by default).
# Each side is built from its own tree. Run it in the root of the repository.
set -euo pipefail
commit=${1:?name a commit, such as RELEASE=a181a70e}
shift
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mkdir "$work/tree"
git archive "$commit" | tar -x -C "$work/tree"
"${GO:-go}" build -C "$work/tree/bench/peers" -o "$work/release" .
"${GO:-go}" build -C bench/peers -o "$work/current" .

for round in $(seq "${ROUNDS:-3}"); do
	for side in release current; do
		echo "round $round: $side" >&2
		"$work/$side" -rounds 1 -only '^(far-)?jobs \S+ quorate(@20ms)?$' "$@" >"$work/report"
		awk -v side="$side" '
			/^## Load: / { load = $3 }
			/^\| engine / { print load " | " $0 " side |" }
			/^\|.* quorate/ { gsub(/ ±0%/, ""); print load " | " $0 " " side " |" }
		' "$work/report" >>"$work/rows"
	done
done

# The rounds of a row follow each other, so their spread can be seen beside the difference.
awk '!/\| engine / || !seen[$0]++' "$work/rows" | sed 's/ | |/ |/' |
	awk -F'|' '{ print $1 "\t" ($2 ~ /engine/ ? "" : $2) "\t" $(NF-1) "\t" $0 }' | sort -s -t "$(printf '\t')" -k1,3 | cut -f4
