#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a rolling update: three machines get a service that understands a higher level of the protocol, one after the
# other, under load and without the group being interrupted; then the cluster raises itself, and an old service does
# not start any more.
#
#   test-upgrade.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab upgrade 3 "$1"
writer=
at_end () { [ -z "$writer" ] || kill "$writer"; }

clusterd=$(cd "$tree" && find usr -name clusterd -type f -perm /111)
"$build/service/main/clusterd" --help | grep --quiet protocol-level || { echo "needs a build with -Dtest-build=true"; exit 77; }

level_of () { on "$1" cluster cluster show -g ProtocolLevel; }
level_is () { [ "$(level_of "$1")" = "$2" ]; }
starts () { grep --count . "$shared/starts"; }
uninterrupted () { [ "$(starts)" = 1 ] || wrong "the application was started $(starts) times"; }
leader () { on n1 cluster cluster show -g Coordinator; }

# A newer version, as far as the others can tell.
update ()
{
  on "$1" sh -c "mkdir --parents /etc/systemd/system/clusterd.service.d
    printf '[Service]\nExecStart=\nExecStart=/$clusterd --protocol-level=3\n' >/etc/systemd/system/clusterd.service.d/level.conf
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

step "three machines, a group, and somebody who writes all the time"
"$lab" up 3 --tree "$tree"
make_cluster 3
on n1 cluster group create app
on n1 cluster resource create app-sleep --group app --type generic-application \
  "CommandLine=sh -c 'hostname >>/shared/starts; exec sleep 471104'"
on n1 cluster group online app --wait
uninterrupted
write_all_the_time &
writer=$!

step "no node understands more than what is in force"
on n1 cluster cluster raise-level --yes
on n1 cluster cluster raise-level --yes && wrong "it was raised to nothing"

step "the followers are updated, then who leads"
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
level_is n1 2 || wrong "the level rose by itself"

step "the cluster raises itself"
on n2 cluster cluster raise-level --yes
for node in n1 n2 n3; do within 20 level_is "$node" 3; done
uninterrupted

step "an old service does not start any more, says why, and leaves its database as it is"
owner=$(owner_of n1 app) old=n3
[ "$owner" != n3 ] || old=n2
on "$old" sh -c 'rm /etc/systemd/system/clusterd.service.d/level.conf; systemctl daemon-reload; systemctl restart clusterd || true'
has_given_up () { [ "$(on "$old" systemctl show --value --property ExecMainStatus clusterd)" = 5 ] && on "$old" systemctl is-failed clusterd; }
within 30 has_given_up
on "$old" journalctl --no-pager -u clusterd | grep --quiet "raised its protocol to level 3" || wrong "it does not say why"
update "$old"

step "nothing that was acknowledged is lost"
kill "$writer"
wait "$writer" 2>/dev/null || true
writer=
number=$(on "$old" cluster database get /applications/lab/number --linearizable 2>/dev/null || on "$old" cluster database get /applications/lab/number)
acknowledged=$(tail -n 1 "$tree/acknowledged")
[ "$number" -ge "$acknowledged" ] || wrong "$acknowledged was acknowledged, $number is there"
step "done: $number numbers were written meanwhile"
