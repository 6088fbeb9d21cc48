#!/usr/bin/env bash
# against.sh COMMIT [flags of nodes] measures with a commit and with this tree, in ROUNDS turns (3 by default), and prints
# each row's medians, ranges and ratio. This tree's program is built against both. Run it in the root of the repository.
set -euo pipefail
commit=${1:?name a commit, such as RELEASE=b878574}
shift
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mkdir "$work/tree"
git archive "$commit" | tar -x -C "$work/tree" --exclude=bench/nodes
cp -R bench/nodes "$work/tree/bench/"
"${GO:-go}" build -C "$work/tree" -o "$work/release" ./bench/nodes
"${GO:-go}" build -o "$work/current" ./bench/nodes

for round in $(seq "${ROUNDS:-3}"); do
	for side in release current; do
		echo "round $round: $side" >&2
		"$work/$side" "$@" | sed "s/^/$side\t/" >>"$work/rows"
	done
done

echo "| on three nodes | $commit | this tree | ratio |"
echo "|---|--:|--:|--:|"
sort -t "$(printf '\t')" -k2,2 -k3,3g "$work/rows" | awk -F'\t' '
	!($2 in isKnown) { isKnown[$2]; names[++count] = $2 }
	{ row = $1 $2; figures[row, ++rounds[row]] = $3 }

	function median(row, n) {
		n = rounds[row]
		return (figures[row, int((n + 1) / 2)] + figures[row, int(n / 2) + 1]) / 2
	}
	function cell(row) { return sprintf("%.4g (%.4g to %.4g)", median(row), figures[row, 1], figures[row, rounds[row]]) }
	END {
		for (i = 1; i <= count; i++) {
			release = "release" names[i]
			current = "current" names[i]
			printf "| %s | %s | %s | %.2f |\n", names[i], cell(release), cell(current), median(current) / median(release)
		}
	}'
