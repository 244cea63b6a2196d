#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests copies of each resource type that the cluster did not start: they are adopted, or stopped, and nothing else is touched.
#
#   test-probes.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab probes 2 "$1"

mkdir -p "$tree/opt" "$tree/etc/systemd/system"
printf '[Service]\nExecStart=/bin/sleep 471201\n[Install]\nWantedBy=multi-user.target\n' >"$tree/etc/systemd/system/app.service"
cat >"$tree/opt/script" <<'END'
#!/bin/sh
case $1 in
  online) echo $$ >/run/script.state ;;
  offline | terminate) rm -f /run/script.state ;;
  is-alive) test -e /run/script.state ;;
  *) exit 3 ;;
esac
END
cat >"$tree/opt/start-by-hand" <<'END'
#!/bin/sh -e
touch /run/cluster/permits/all
mkdir -p /srv/data
mount -t tmpfs data /srv/data
date +%N >/srv/data/mark
ip address add 10.77.1.80/24 dev "$(ip -o address show to 10.77.1.0/24 | cut -d' ' -f2)"
systemctl start app
/opt/script online
touch /run/agent.state
setsid sleep 471202 </dev/null >/dev/null 2>&1 &
END
# One line for each resource that runs. A restart changes the line.
cat >"$tree/opt/list" <<'END'
#!/bin/sh
cat /srv/data/mark /run/script.state 2>/dev/null
ip -o address show to 10.77.1.80 | cut -d' ' -f2
stat -c %y /run/agent.state 2>/dev/null
pgrep --full --exact '(/bin/)?sleep 47120[12]'
exit 0
END
chmod 755 "$tree"/opt/*

runs_nothing () { [ -z "$(on "$1" /opt/list)" ]; }
is_unchanged () { [ "$(on n2 /opt/list)" = "$by_hand" ]; }

step "two nodes; n1 owns a group that has never run"
"$lab" up 2 --tree "$tree"
make_cluster 2
# shellcheck disable=SC2016 # expanded on the node
on n1 sh -ec '
  cluster group create app
  create () { name=$1 type=$2; shift 2; cluster resource create "$name" --group app --type "$type" "$@"; }
  create data file-system Device=data FileSystemType=tmpfs MountPoint=/srv/data
  create address ip-address Address=10.77.1.80 ConflictCheck=false
  create unit generic-service ServiceName=app
  create script generic-script ScriptPath=/opt/script
  create agent ocf-agent Agent=ocf:heartbeat:Dummy Parameters=state=/run/agent.state
  create program generic-application "CommandLine=sleep 471202"
  cluster resource depend unit data address'

step "everything already runs on n2: it is adopted without a restart"
on n2 /opt/start-by-hand
within 30 on n2 pgrep --full --exact 'sleep 471202'
by_hand=$(on n2 /opt/list)
[ "$(wc -l <<<"$by_hand")" = 6 ] || wrong "not everything was started by hand: $by_hand"
on n1 cluster online app
within 30 group_is n1 app online n2
is_unchanged || wrong "something was restarted"
runs_nothing n1 || wrong "something was started on n1"

step "stray copies on n1 are stopped; what only resembles a resource is not"
on n1 /opt/start-by-hand
on n1 sh -c 'setsid setpriv --reuid=nobody sleep 471203 </dev/null >/dev/null 2>&1 &'
within 30 on n1 pgrep --full --exact 'sleep 471203'
on n1 sh -ec '
  cluster group create others
  cluster resource create other-user --group others --type generic-application "CommandLine=sleep 471203"
  cluster resource create own-address --group others --type ip-address Address=10.77.1.2
  cluster resource probe
  cluster offline others'
on n1 test -e /run/script.state || wrong "the script was called with offline while the owner runs the resource"
on n1 sh -ec '/opt/script offline; cluster resource probe script'
runs_nothing n1 || wrong "still on n1: $(on n1 /opt/list)"
is_unchanged || wrong "the group was interrupted"
on n1 pgrep --full --exact 'sleep 471203' || wrong "another user's process was stopped"
[ -n "$(on n2 ip -o address show to 10.77.1.2)" ] || wrong "the node's own address was removed"

step "the same unit in two groups is no stray copy"
on n1 sh -ec '
  cluster group create twin
  cluster resource create twin-unit --group twin --type generic-service ServiceName=app
  cluster online twin
  cluster resource probe unit twin-unit
  systemctl is-active app
  cluster offline twin
  cluster resource delete twin-unit'
is_unchanged || wrong "the twin's probe stopped the unit on n2"

step "an enabled unit does not start when its node boots"
on n1 systemctl enable app
"$lab" stop n1
"$lab" start n1
within 60 are_up n1 n2
[ "$(on n1 systemctl show --value --property=InactiveExitTimestampMonotonic app)" = 0 ] || wrong "the boot has started the unit"
runs_nothing n1 || wrong "the unit still runs on n1"

step "adopted copies stop like any other"
on n2 cluster offline app
runs_nothing n2 || wrong "still on n2: $(on n2 /opt/list)"
