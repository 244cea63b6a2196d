#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The program: options, and that nothing is left of it.
set -euo pipefail
. "${CLUSTER_SOURCE_DIR:?the source directory}/tests/demo/demo.bash"

is_empty () { [ -z "$(ls -A "$TMPDIR")" ]; }

step "options that are wrong"
for options in "--nodes 0" "--nodes 65" "--nodes many" "--resources -1" "--groups -1" "--idle -5" "--colour" "please"; do
  status=0
  # shellcheck disable=SC2086
  said=$("$demo" $options </dev/null 2>&1) || status=$?
  [ $status = 2 ] || die "'$options' is answered with $status: $said"
  [ -n "$said" ] || die "'$options' is refused without a word"
done
[[ $("$demo" --version) == "cluster-demo "* ]] || die "no version"

step "it ends with who started it"
start_demo --quiet --nodes 1 --resources 40 --address "$place/address"
[ "$(cat "$place/address")" = "$CLUSTER_BUS_ADDRESS" ] || die "the file has another address"
[ "$(cluster -o name resource list --no-legend | wc -l)" = 40 ] || die "not 40 resources: $(cluster resource list | wc -l)"
end_demo
[ $ended = 0 ] || die "it ended with $ended: $(cat "$place/demo.log")"
is_empty || die "it left something behind: $(ls -AR "$TMPDIR")"

step "a machine loses power while its service has calls pending"
start_demo --quiet --nodes 3
for pause in 0 0.01 0.02 0.05 0.1 0.2 0.4 0.8; do
  printf 'off elm\non elm\noff elm\non elm\n' >&"${DEMO[1]}"
  sleep $pause
done
within $limit_seconds cluster group create afterwards || die "it does not answer: $(cat "$place/demo.log")"
end_demo
[ $ended = 0 ] || die "it ended with $ended: $(cat "$place/demo.log")"

step "killed, it takes its bus along"
start_demo --quiet --nodes 1 --groups 20
[ "$(cluster -o name group list --no-legend | wc -l)" = 20 ] || die "not 20 groups: $(cluster group list)"
bus=$(pgrep -P "$demo_process" dbus-daemon) || die "there is no bus below it"
kill -KILL "$demo_process"
within $limit_seconds ends "$bus" || die "its bus outlives it"
rm -r "$TMPDIR"/cluster-demo.* # a killed demo cannot remove its directory
