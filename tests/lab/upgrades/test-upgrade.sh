#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a rolling upgrade from the binaries of release 0.5, with a vendor's module built against its headers. Three nodes
# are upgraded one at a time under load, and no resource is restarted. Then the protocol level is raised, after which a
# service that does not know the new level refuses to start.
#
#   test-upgrade.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
released=$("$here/../compat/build-release.sh" 3eaf4db6)
open_lab upgrade 3 "$1"
writer=
at_end () { [ -z "$writer" ] || kill "$writer"; }

clusterd=$(cd "$tree" && find usr -name clusterd -type f -perm /111)
"$build/service/main/clusterd" --help | grep protocol-level >/dev/null || { echo "needs a build with -Dtest-build=true"; exit 77; }

level_of () { on "$1" cluster cluster show -g ProtocolLevel; }
level_is () { [ "$(level_of "$1")" = "$2" ]; }
starts () { grep --count . "$shared/starts"; }
uninterrupted () { [ "$(starts)" = 1 ] || wrong "the application was started $(starts) times"; }
leader () { on n1 cluster cluster show -g Coordinator; }

# What an upgrade must not touch: the monitors, the application and Corosync.
running_on ()
{
  on "$1" systemctl show --value --property MainPID corosync 'cluster-resource-monitor@'{generic-application,ip-address,presence-file}
  on "$1" pgrep --full '^sleep 471104'
  on "$1" stat --format=%y /run/present
}
version_of () { on "$1" cluster node show "$1" -g Version; }

install_vendor_module ()
{
  local fixture=$here/../compat/0.5 types flags

  types=$tree/vendor/$(cd "$released" && find usr -name resource-types)
  read -ra flags < <(pkg-config --cflags --libs gio-unix-2.0)
  install -D -m 644 -t "$types" "$fixture/examples/presence-file.type"
  cc -shared -fPIC -I "$fixture/include" -o "$types/libpresence-file.so" "$fixture/examples/presence-file.c" "${flags[@]}"
}

upgrade ()
{
  upgrade_node "$1"
  [ "$(version_of "$1")" != 0.5.0 ] || wrong "$1 still runs the old version"
  uninterrupted
}

# Makes the node's service announce a protocol level that no release has yet.
update ()
{
  on "$1" sh -c "mkdir --parents /etc/systemd/system/clusterd.service.d
    printf '[Service]\nExecStart=\nExecStart=/$clusterd --protocol-level=9\n' >/etc/systemd/system/clusterd.service.d/level.conf
    systemctl daemon-reload; systemctl restart clusterd"
  within 60 are_up n1 n2 n3
  uninterrupted
}

# Writes a number after the other, wherever there is a service, and notes what was acknowledged.
write_all_the_time ()
{
  local number=0 node

  while :; do
    for node in n1 n2 n3; do
      number=$((number + 1))
      if on "$node" cluster database set /applications/lab/number "$number" --timeout 5s >/dev/null 2>&1; then
        echo "$number" >>"$tree/acknowledged" # one write: whoever is ended here leaves no empty file
      fi
    done
  done
}

step "three nodes of release 0.5, a group, and a client that writes all the time"
install_vendor_module
"$lab" up 3 --tree "$released" --tree "$tree/vendor"
make_cluster 3
[ "$(version_of n1)" = 0.5.0 ] || wrong "n1 runs version $(version_of n1)"
on n1 cluster group create app
on n1 cluster resource create app-sleep --group app --type generic-application \
  "CommandLine=sh -c 'hostname >>/shared/starts; exec sleep 471104'"
on n1 cluster resource create app-vendor --group app --type presence-file Path=/run/present
on n1 cluster resource create app-address --group app --type ip-address Address=10.77.1.100 PrefixLength=24
on n1 cluster resource create app-agent --group app --type ocf-agent Agent=ocf:heartbeat:Dummy
on n1 cluster group online app --wait
on n1 cluster group create mover
on n1 cluster resource create mover-vendor --group mover --type presence-file Path=/run/mover
on n1 cluster group online mover --wait
uninterrupted
owner=$(owner_of n1 app)
before=$(running_on "$owner")
write_all_the_time &
writer=$!

step "no node understands more than what is in force"
on n1 cluster cluster raise-level --yes && wrong "it was raised to nothing"

step "the nodes are upgraded, the coordinator last, and a group moves between the versions"
last=$(leader)
for node in $(printf '%s\n' n1 n2 n3 | grep --invert-match "$last") "$last"; do
  upgrade "$node"
  for target in "$node" "$last"; do
    [ "$(owner_of "$last" mover)" = "$target" ] || on "$last" cluster move mover "$target"
    [ "$(on "$target" cat /run/mover)" = "$target" ] || wrong "the vendor's resource does not run on $target"
  done
done
group_is n1 app online "$owner" || wrong "the group is not online on $owner any more"
[ "$(running_on "$owner")" = "$before" ] || wrong "something was restarted on $owner: $before became $(running_on "$owner")"

step "a monitor of release 0.5 reports a failure to the new service, which restarts the resource"
on "$owner" rm /run/present
within 60 on "$owner" test -e /run/present
within 60 group_is n1 app online "$owner"

step "the followers announce a higher protocol level, then the coordinator"
last=$(leader) first=
for node in n1 n2 n3; do
  [ "$node" != "$last" ] || continue
  update "$node"
  if [ -z "$first" ]; then
    first=$node
    said=$(on "$node" cluster cluster raise-level --yes 2>&1) && wrong "it was raised although two nodes are old"
    [[ "$said" == *"$last"* && "$said" != *"by: "*"$node"* ]] || wrong "it does not say which nodes are old: $said"
  fi
done
update "$last"
level_is n1 6 || wrong "the level rose by itself"
said=$(on n1 cluster resource set mover-vendor HealthCheck=none 2>&1) && wrong "a feature of level 7 was accepted"
[[ "$said" == *"cluster cluster raise-level"* ]] || wrong "it does not say how to raise the level: $said"

step "the cluster raises itself"
on n2 cluster cluster raise-level --yes
for node in n1 n2 n3; do within 20 level_is "$node" 9; done
on n1 cluster resource set mover-vendor HealthCheck=none
uninterrupted

step "a clone gets a new monitor on the node where a monitor of release 0.5 still runs an agent"
owner=$(owner_of n1 app)
on "$owner" cluster group create roles --clone --primaries=1
on "$owner" cluster resource create state --group roles --type ocf-agent Agent=ocf:heartbeat:Stateful
on "$owner" cluster online roles
is_promoted () { on "$owner" grep -qx master /run/resource-agents/Stateful-state.state; }
is_promoted || on "$owner" cluster promote roles "$owner"
is_promoted || wrong "the instance on $owner was not promoted"
on "$owner" cluster offline roles
uninterrupted

step "an old service does not start any more, says why, and leaves its database as it is"
owner=$(owner_of n1 app) old=n3
[ "$owner" != n3 ] || old=n2
on "$old" sh -c 'rm /etc/systemd/system/clusterd.service.d/level.conf; systemctl daemon-reload; systemctl restart clusterd || true'
has_given_up () { [ "$(on "$old" systemctl show --value --property ExecMainStatus clusterd)" = 5 ] && on "$old" systemctl is-failed clusterd; }
within 30 has_given_up
on "$old" journalctl --no-pager -u clusterd | grep "uses protocol level 9" >/dev/null || wrong "it does not say why"
update "$old"

step "nothing that was acknowledged is lost"
kill "$writer"
wait "$writer" 2>/dev/null || true
writer=
number=$(on "$old" cluster database get /applications/lab/number --linearizable 2>/dev/null || on "$old" cluster database get /applications/lab/number)
acknowledged=$(tail -n 1 "$tree/acknowledged")
[ "$number" -ge "$acknowledged" ] || wrong "$acknowledged was acknowledged, $number is there"
step "done: $number numbers were written meanwhile"
