#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# A standalone service is a cluster of one: it admits its node, and tells a restart from a reboot.
set -euo pipefail
source_dir=${CLUSTER_SOURCE_DIR:?the source directory}
# shellcheck source=tests/service/service.bash
. "$source_dir/tests/service/service.bash"

pids () { pgrep -f '^sleep 100000[34]$' | xargs; }
is_online () { [ "$(cluster group show "$1" -g State)" = online ]; }
check_health ()
{
  [ "$(cluster node list -g State)" = up ] || die "the service took calls before its node was admitted"
  [ -z "$(cluster problems -g Kind | grep -i 'quorum\|fenc\|watchdog\|node' || true)" ] || die "$(cluster problems)"
}

start_one_node
adopt_service
check_health
cluster group create always >/dev/null
cluster group create never ColdStart=never >/dev/null
cluster resource create a --group always --type generic-application 'CommandLine=sleep 1000003' >/dev/null
cluster resource create n --group never --type generic-application 'CommandLine=sleep 1000004' >/dev/null
cluster group online always >/dev/null
cluster group online never >/dev/null
before=$(pids)

step "a restart of the service is no cold start"
for signal in TERM KILL; do
  end_service $signal
  start_service "${place:?}/state"
  check_health
  within "${limit_seconds:?}" is_online never || die "$(cluster explain never)"
  [ "$(pids)" = "$before" ] || die "SIG$signal restarted a resource"
done
cluster resource restart n >/dev/null
is_online never || die "$(cluster explain never)"

step "a new run directory is a reboot"
mapfile -t monitors < <(for name in a n; do cluster resource show $name -g MonitorProcess; done | sort -u)
read -ra applications <<<"$(pids)"
end_service KILL
kill -KILL "${monitors[@]}"
kill -KILL "${applications[@]}" 2>/dev/null || true
rm -r "$place/run"
mkdir "$place/run"
start_service "$place/state"
check_health
within "$limit_seconds" is_online always || die "$(cluster explain always)"
[ "$(cluster resource show n -g State)" = offline ] || die "ColdStart=never was ignored"
cluster group online never >/dev/null
