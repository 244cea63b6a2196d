#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests that faults of a standby appear in the list of problems without anybody asking, and end by themselves.
#
#   test-reviews.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab reviews 2 "$1"

lists () { grep -E -- "$1" <<<"$(on n1 cluster problems --json)"; }
lacks () { ! lists "$1"; }
is_stopped () { ! on n2 systemctl is-active app; }

mkdir -p "$tree/opt" "$tree/etc/systemd/system"
cp /bin/sleep "$tree/opt/nap"
printf '[Service]\nExecStart=/opt/nap 471301\n[Install]\nWantedBy=multi-user.target\n' >"$tree/etc/systemd/system/app.service"
"$lab" up 2 --tree "$tree"
make_cluster 2
for n in 1 2; do
  on n$n sh -ec "ip link add cl0 up type veth peer name cl1; ip link set cl1 up; ip address add 10.77.8.$n/24 dev cl0"
done
on n1 sh -ec '
  cluster cluster set Detection=relaxed --yes
  cluster group create app
  cluster resource create address --group app --type ip-address Address=10.77.8.80 ConflictCheck=false
  cluster resource create data --group app --type file-system Device=data FileSystemType=tmpfs MountPoint=/srv/data Options=size=4m
  cluster resource create unit --group app --type generic-service ServiceName=app
  cluster resource depend unit address
  cluster move app n1
  cluster online app
  cluster validate'
lacks 'standby-failed|resource-at-risk|stray-copy|pending|outdated|nearly-full' >/dev/null || wrong "a healthy group has problems: $(on n1 cluster problems)"

step "a unit that is started on the standby past its guard is stopped at once, each time"
lift_guards n2
for _ in 1 2 3; do
  on n2 systemctl start app
  within 10 is_stopped
done

step "a guard that cannot be written is a risk"
on n2 sh -ec 'rm -r /etc/cluster/guards/*; mount -t tmpfs -o ro none /etc/cluster/guards; systemctl restart clusterd'
within 60 lists 'may start a second copy here: .*Read-only file system'
on n2 umount /etc/cluster/guards
within 90 on n2 test -d /etc/cluster/guards/units/app.service.d
on n1 cluster validate
within 15 lacks resource-at-risk

step "a change that systemd reports only after a daemon-reload"
for change in 'absent:lists' 'nap:lacks'; do
  on n2 sh -ec "sed -i 's|/opt/[a-z]*|/opt/${change%:*}|' /etc/systemd/system/app.service; cluster validate >/dev/null || true; systemctl daemon-reload"
  within 15 "${change#*:}" '/opt/absent. is not installed'
done

step "a start that failed without a carrier is forgotten when the carrier returns"
on n2 ip link set cl1 down
on n1 cluster move app n2 && wrong "the address has started without a carrier"
within 30 group_is n1 app online n1
within 15 lists standby-failed:app:n2
on n2 ip link set cl1 up
within 15 lacks standby-failed

step "a missing program, a replaced one and full disks are found within a minute"
on n2 mv /opt/nap /opt/away
on n1 sh -ec 'cp /opt/nap /opt/new; mv /opt/new /opt/nap; fallocate -l 4050k /srv/data/large'
on n2 sh -ec 'mount -t tmpfs -o size=4m log /var/log; fallocate -l 4050k /var/log/large'
for id in standby-failed:app:n2 restart-pending:unit:n1 resource-at-risk:data:n1 disk-nearly-full:n2; do
  within 60 lists $id
done

step "validate sees the repairs at once"
on n2 sh -ec 'mv /opt/away /opt/nap; rm /var/log/large'
on n1 sh -ec 'rm /srv/data/large; cluster resource restart unit; cluster validate'
within 5 lacks 'standby-failed|resource-at-risk|pending'
within 30 lacks nearly-full

step "only the files on a provider's disk are excused, also if the provider is in another group"
on n1 sh -ec 'cp /opt/nap /srv/data/nap; cp /opt/nap /opt/local-nap; mkdir /srv/data-old; cp /opt/nap /srv/data-old/nap'
on n1 ln -s /srv/data /opt/link
on n2 ln -s /srv/data /opt/link
# shellcheck disable=SC2016
on n1 sh -ec '
  create () { cluster resource create $1 --group $2 --type generic-application "CommandLine=$3 471302"; }
  create on-disk app /srv/data/nap
  create linked app /opt/link/nap
  create beside app /srv/data-old/nap
  for resource in on-disk linked beside; do cluster resource depend $resource data; done
  cluster group create near
  cluster group create far
  create near-disk near /srv/data/nap
  create near-local near /opt/local-nap
  create far-disk far /srv/data/nap
  cluster group depend near app --same-node
  cluster group depend far app'
said=$(on n1 cluster validate) || true
for resource in beside near-local far-disk; do
  grep "$resource.*is not installed" <<<"$said" >/dev/null || wrong "the missing program of $resource is excused: $said"
done
! grep -E "(on-disk|linked|near-disk).*is not installed" <<<"$said" || wrong "a program on the disk is reported"

step "a disk that cannot be reserved"
on n2 rm -f /usr/bin/sg_persist
on n1 cluster group create spare
on n1 cluster resource create disk --group spare --type physical-disk "Path=$(losetup --find)"
finds n1 "apt install sg3-utils" || wrong "validate says: $(on n1 cluster validate)"
