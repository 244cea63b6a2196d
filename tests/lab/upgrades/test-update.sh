#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Updates and reboots a single node, and then two nodes without a witness.
#
#   test-update.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab update 2 "$1"

command='hostname >>/shared/updated && touch /run/reboot-required'
expect_runs () { [ "$(xargs <"$shared/updated")" = "$1" ] || wrong "the command ran on: $(xargs <"$shared/updated")"; }

mkdir -p "$tree/opt"
# shellcheck disable=SC2016
install -m 755 <(printf '#!/bin/sh\necho "$CLUSTER_EVENT_KIND $CLUSTER_EVENT_CLIENTS" >>/shared/alerts\n') "$tree/opt/note"

"$lab" up 2 --tree "$tree" --reboots
make_cluster 1
on n1 cluster group create app
within 60 on n1 cluster resource create sleeper --group=app --type=generic-application 'CommandLine=/bin/sleep infinity'
on n1 cluster online app

step "a single node needs consent to the outage"
[[ $(on n1 cluster update --yes --command="$command" 2>&1 || true) == *--allow-downtime* ]] || wrong "it was not refused"
on n1 cluster update --yes --no-wait --command="$command" --allow-downtime
await_update n1
expect_runs n1
on n1 test ! -e /run/reboot-required
group_is n1 app online n1

step "two nodes reboot in turn, and the group returns"
within 60 on n2 cluster setup show
on n2 cluster join --token="$(on n1 cluster node add n2 --address=10.77.1.2 --address=10.77.2.2)"
within 60 are_up n1 n2
within 60 on n1 cluster acknowledge no-fencing --reason=lab
install -m 666 /dev/null "$shared/alerts"
on n1 cluster alert create notes --program=/opt/note
within 60 on n1 cluster update --yes --no-wait --command="$command"
await_update n2
expect_runs "n1 n2 n1"
on n1 test ! -e /run/reboot-required
on n2 test ! -e /run/reboot-required
are_up n1 n2
group_is n2 app online n1

step "the update has sent only its start and its end"
within 60 grep update-done "$shared/alerts"
[ "$(uniq "$shared/alerts" | xargs)" = "update-started unaffected update-done unaffected" ] ||
  wrong "these alerts were sent: $(cat "$shared/alerts"; on n1 cluster events --severity=warning)"
