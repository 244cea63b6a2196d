#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a rolling upgrade from the binaries of the newest release. It restarts nothing, and keeps a load balancer with
# its health check, a checkpoint of several chunks, the record of outages, the saved state of a guest, an enabled unit
# from a template, and an adopted unit.
#
#   test-upgrade-newest.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
need_lab
hash busybox curl || { echo "needs: apt-get install busybox curl"; exit 77; }
commit=3eaf4db6 old_version=0.5.0 old_level=6 units=(shop wiki)
released=$("$here/../compat/build-release.sh" $commit)
open_lab upgrade-newest 2 "$1"

address=10.77.1.10
nvram=/var/lib/libvirt/qemu/nvram/guest_VARS.fd

version_of () { on "$1" cluster node show "$1" -g Version; }
level_is () { [ "$(on "$1" cluster cluster show -g ProtocolLevel)" = "$2" ]; }
boots_as () { [ "$(on "$1" systemctl is-enabled "$2")" = "$3" ] || wrong "$2 is not $3 on $1"; }
is_released () { ! says zz-cluster-guard "$1" systemctl show --property DropInPaths "$2"; }
is_served_by () { [ "$(on n2 curl --noproxy '*' -fsS -m 2 http://$address:8001/)" = "$1" ]; }
files_on () { on "$1" sh -ec 'cd /etc/app; stat --format="%N %a %U" *; sha256sum *'; }
has_files () { [ "$(files_on "$1")" = "$2" ]; }
list_outages () { on "$1" cluster outages app --json | /usr/bin/python3 -c '
import json, sys
print([(item["start"], item.get("end"), item["cause"]) for item in json.load(sys.stdin)["items"]
       if item["kind"] != "unknown"])'; }
has_outages () { [ "$(list_outages "$1")" = "$2" ]; }

list_processes ()
{
  local node

  for node in n1 n2; do on $node systemctl show --value --property MainPID corosync proxy; done
  on n1 systemctl show --value --property MainPID 'cluster-resource-monitor@'{generic-application,ip-address,virtual-machine}
  on n1 systemctl show --value --property MainPID "${units[@]}" cluster-resource-monitor@generic-service
  on n1 pgrep --full '^/bin/sleep 4714|guest=guest,'
}

expect_no_change ()
{
  local group

  for group in proxy-addresses app guest "${units[@]}"; do within 60 group_is n2 "$group" online n1; done
  is_served_by n1 || wrong "n1 does not serve the address"
  [ "$(list_processes)" = "$processes" ] || wrong "something was restarted: $processes became $(list_processes)"
  within 30 has_outages n1 "$outages"
}

upgrade ()
{
  [ "$(version_of "$1")" = $old_version ] || wrong "$1 does not run release $old_version"
  install_tree "$1"
  on "$1" systemctl restart clusterd
  within 60 are_up n1 n2
  [ "$(version_of "$1")" != $old_version ] || wrong "$1 still runs release $old_version"
  expect_no_change
}

# edit_checkpoint OWNER STANDBY
edit_checkpoint ()
{
  on "$1" sh -c 'date +%N >>/etc/app/large'
  within 60 has_files "$2" "$(files_on "$1")"
}

step "two nodes of release $old_version and a witness server"
tree=$released boot_hypervisors 3
make_cluster 2
add_witness_server n3
for node in n1 n2; do
  on $node sh -ec "mkdir /srv/www; hostname >/srv/www/index.html
    printf '[Service]\nExecStart=/bin/busybox httpd -f -p 8001 -h /srv/www\n' >/etc/systemd/system/proxy.service
    systemctl daemon-reload"
  for unit in "${units[@]}"; do
    printf '%s\n' '[Service]' 'ExecStart=/bin/sleep infinity' '[Install]' WantedBy=multi-user.target >"$shared/$unit.service"
    on $node sh -ec "cp /shared/$unit.service /etc/systemd/system; systemctl enable $unit"
  done
done
on n1 sh -ec 'cluster group create shop --template=service --set=unit=shop.service; cluster move shop n1; cluster online shop'
on n1 sh -ec 'systemctl start wiki; cluster adopt wiki --data=none --yes'
for node in n1 n2; do boots_as $node wiki disabled; done
start_guest n1 guest --nvram
on n1 sh -ec "printf old | dd of=$nvram conv=notrunc status=none; virsh --quiet desc guest --config saved"
adopt_guest n1 guest
on n1 sh -e <<END
cluster group create proxy --template=load-balancer --set=address=$address --set=unit=proxy.service --set=check=http://:8001/
cluster online proxy
mkdir /etc/app
seq 200000 >/etc/app/large
ln -s large /etc/app/link
cluster group create app
cluster resource create sleeper --group=app --type=generic-application 'CommandLine=/bin/sleep 4714' RestartAction=none
cluster resource add-checkpoint sleeper /etc/app
cluster move app n1
cluster online app
cluster resource fail sleeper --yes
END
# The command returns while the resource is still stopping, and that failure would end the request to start it.
within 60 group_is n1 app failed
on n1 cluster online app
within 60 group_is n1 proxy-addresses online
group_is n1 proxy-addresses online n1 || on n1 cluster move proxy-addresses n1
within 60 has_files n2 "$(files_on n1)"
within 60 says '"recovery"' n1 cluster outages app --json
outages=$(list_outages n1)
[[ $outages == *resource-failed* ]] || wrong "the outages are: $outages"
processes=$(list_processes)

step "the owner is upgraded, and the old standby receives its checkpoint"
upgrade n1
within 60 says monitor-outdated:n1 n1 cluster problems --json
edit_checkpoint n1 n2

step "the standby is upgraded, and the level is raised"
upgrade n2
level_is n1 $old_level || wrong "the level rose by itself"
within 60 on n1 cluster cluster raise-level --yes
within 30 level_is n2 7
edit_checkpoint n1 n2
expect_no_change
expect_guest guest n1 1
! says checkpoint- n1 cluster problems --json || wrong "the checkpoint has a problem"

step "systemctl restarts a unit under its old monitor, and starts none on the standby"
for unit in "${units[@]}"; do
  within 60 says zz-cluster-guard n2 systemctl show --property DropInPaths "$unit"
  pid=$(process_of_service n1 "$unit")
  on n1 systemctl restart "$unit"
  is_another_process n1 "$unit" "$pid" || wrong "$unit was not restarted"
  on n2 systemctl start "$unit"
  [ "$(on n2 systemctl show --value --property ConditionResult "$unit")" = no ] || wrong "$unit has started on the standby"
  within 60 group_is n2 "$unit" online n1
done
says monitor-outdated n1 cluster problems --json || wrong "n1 has no old monitors"

step "the deletion of a group leaves its unit starting at boot, as it did before"
for unit in "${units[@]}"; do
  ! says resource-failed n1 cluster events "$unit-service" || wrong "$unit has failed"
  on n1 sh -ec "cluster offline $unit; cluster group delete $unit --destroy --yes"
  for node in n1 n2; do within 60 is_released $node "$unit"; done
  boots_as n1 "$unit" enabled
  on n1 sh -ec "test -L /etc/systemd/system/multi-user.target.wants/$unit.service; systemctl start $unit; systemctl is-active $unit"
done

step "the health check in the old monitor still moves the address"
on n1 rm /srv/www/index.html
within 60 is_served_by n2

step "after a power cut, the standby starts from what the old release has saved"
files=$(files_on n1)
within 60 survives_next n2
"$lab" kill n1
within 60 on n2 cluster node confirm-down n1 --confirm=lab --yes --reason=test
expect_guest guest n2 2
[ "$(on n2 head --bytes 3 $nvram)" = old ] || wrong "the guest has lost its UEFI variables"
says saved n2 virsh desc guest --config || wrong "the guest has lost its description"
within 60 group_is n2 app online n2
has_files n2 "$files" || wrong "the checkpoint has changed"
[[ $(list_outages n2) == *resource-failed* ]] || wrong "n2 has lost the old outage"
