#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Who receives signals, with the real bus policy and polkit: a user without rights, a member of cluster-monitor, and a
# user whom only a polkit rule of the site authorizes.
#
#   test-access.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab access 1 "$1"

as () { on n1 setpriv --reuid="$1" --regid="$1" --init-groups "${@:2}"; }

# listen USER COMMAND...: its output goes to $shared/USER. It ends with the machine.
listen () { as "$@" >"$shared/$1" 2>&1 & }
heard () { grep --quiet "$2" "$shared/$1"; }

cat >"$tree/usr/share/polkit-1/rules.d/site.rules" <<'R'
polkit.addRule(function (action, subject) {
  return action.id.indexOf("org.cluster.") == 0 && subject.user == "olga" ? polkit.Result.YES : polkit.Result.NOT_HANDLED;
});
R
"$lab" up 1 --tree "$tree"
make_cluster 1
on n1 sh -c 'useradd bob; useradd olga; useradd --groups cluster-monitor mona'
on n1 cluster group create web
on n1 cluster resource create app --group web --type generic-application 'CommandLine=sleep 1000'

step "cluster-monitor may view, and nothing else"
as mona cluster status
status=0
as mona cluster online web || status=$?
[ $status = 4 ] || wrong "a member of cluster-monitor got exit code $status"

step "a viewer gets no variable, and a refusal names the group that is enough"
on n1 sh -c 'useradd --groups cluster-admin anna'
on n1 cluster resource set app Environment=STRIPE_KEY=Tr0ub4dor
for command in 'resource show app' 'config export' 'config export --format=3' 'config commands' 'config log'; do
  # shellcheck disable=SC2086
  [[ $(as mona cluster $command) == *'STRIPE_KEY=(secret)'* ]] || wrong "$command does not hide the variable"
done
[[ $(as anna cluster config export) == *Tr0ub4dor* ]] || wrong "an administrator's export lacks the variable"
[[ $(as bob cluster status 2>&1) == *cluster-monitor* ]] || wrong "the refusal does not name cluster-monitor"

step "signals reach only those who may view"
listen bob gdbus monitor --system --dest org.cluster.Service
listen mona gdbus monitor --system --dest org.cluster.Service
listen root gdbus monitor --system --dest org.cluster.Service
listen olga cluster events --follow
for user in bob mona root; do within 60 heard $user 'is owned by'; done
within 60 heard olga "is up"
as olga cluster online web --wait=60s
within 60 heard olga 'app.*is online'
for user in mona root; do within 60 heard $user "'State': <'online'>"; done

step "a user without rights has heard nothing, also across a restart"
on n1 systemctl restart clusterd
has_seen_the_restart () { [ "$(grep --count 'is owned by' "$shared/bob")" = 2 ]; }
within 60 has_seen_the_restart
! heard bob /org/cluster || wrong "a user without rights heard: $(cat "$shared/bob")"

step "an answer that is too large for the bus is refused, and the service stays"
service=$(process_of_service n1 clusterd)
on n1 /usr/bin/python3 -c '
from gi.repository import Gio, GLib
for i in range(34):
    Gio.bus_get_sync(Gio.BusType.SYSTEM).call_sync("org.cluster.Service", "/org/cluster/Database", "org.cluster.Database", "Set",
        GLib.Variant("(sva{sv})", (f"/applications/big/k{i}", GLib.Variant("s", "x" * 1000000), {})), None, 0, -1, None)'
said=$(on n1 cluster database delete /applications/big --recursive --yes --plan 2>&1 >/dev/null) && wrong "the plan was sent"
[[ $said == *"larger than 31 MiB"* ]] || wrong "the refusal does not name the limit: $said"
on n1 cluster database delete /applications/big --recursive --yes
[ "$(process_of_service n1 clusterd)" = "$service" ] || wrong "the service was restarted"
