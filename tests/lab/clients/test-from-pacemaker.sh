#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Migrates a running Pacemaker cluster as docs/from-pacemaker.md says, goes back, and migrates again with --native.
# Nothing may be restarted. It installs Pacemaker into the nodes, so it needs a Debian mirror.
#
#   test-from-pacemaker.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab pacemaker 3 "$1"
nodes=(n1 n2 n3)
disk=
at_end () { [ -z "$disk" ] || losetup --detach "$disk"; }

on_all () { for node in "${nodes[@]}"; do on "$node" "$@"; done; }
serves () { [ "$(on n3 curl --silent --max-time 2 http://10.77.1.100/)" = hello ]; }
runs_in_pacemaker () { [[ "$(on n1 crm_resource --locate --resource web-server)" == *": $1" ]]; }
# A mount and an address that were made again would have another id and another time.
fingerprint () { on n1 sh -c 'systemctl show --value --property MainPID nginx; findmnt --noheadings --output ID /var/www/html; cat /run/address-events'; }

check_undisturbed ()
{
  [ "$(fingerprint)" = "$original" ] || wrong "something was restarted: $(fingerprint), not $original"
  serves || wrong "the web server does not answer"
}

# migrate OPTION...
migrate ()
{
  local number

  on n1 sh -ec 'cibadmin --query >/root/cib.xml'
  on n1 sh -ec "cluster config from-pacemaker $* /root/cib.xml >/root/cluster.conf"
  on n1 crm_attribute --name maintenance-mode --update true
  on_all sh -ec 'rm -rf /root/corosync; cp -a /etc/corosync /root/corosync; systemctl disable --now pacemaker; systemctl stop corosync'
  on n1 cluster create lab --address=10.77.1.1 --replace
  for number in 2 3; do
    on "n$number" cluster join --replace --token="$(on n1 cluster node add "n$number" --address="10.77.1.$number")"
  done
  within 60 are_up "${nodes[@]}"
  on n1 cluster maintenance on
  on n1 cluster config apply /root/cluster.conf --yes --confirm=lab
  on n1 cluster group online web
  on n1 cluster maintenance off
  within 60 group_is n2 web online n1
  check_undisturbed
}

step "Pacemaker runs an address, a file system and nginx on n1"
CLUSTER_PACEMAKER_ONLY=1 "$lab" up 3 --tree "$tree" --setup "$here/../bench/install-pacemaker.sh"
mkdir "$tree/content"
echo hello >"$tree/content/index.html"
mkfs.ext4 -q -d "$tree/content" "$shared/disk" 32M
disk=$(on n1 losetup --find --show /shared/disk)
for node in "${nodes[@]}"; do
  on "$node" tee /etc/corosync/corosync.conf >/dev/null <<END
totem {
  version: 2
  cluster_name: old
}
quorum {
  provider: corosync_votequorum
}
nodelist {
$(for number in 1 2 3; do printf 'node {\nname: n%s\nnodeid: %s\nring0_addr: 10.77.1.%s\n}\n' $number $number $number; done)
}
END
done
on_all systemctl enable --now corosync pacemaker
within 90 on n1 crm_attribute --name stonith-enabled --update false
on n1 cibadmin --modify --scope configuration --xml-pipe <<END
<configuration>
  <resources>
    <group id="web">
      <primitive id="web-files" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="files">
          <nvpair id="files-device" name="device" value="$disk"/>
          <nvpair id="files-directory" name="directory" value="/var/www/html"/>
          <nvpair id="files-type" name="fstype" value="ext4"/>
        </instance_attributes>
        <operations><op id="files-monitor" name="monitor" interval="10s"/></operations>
      </primitive>
      <primitive id="web-address" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="address">
          <nvpair id="address-ip" name="ip" value="10.77.1.100"/>
          <nvpair id="address-prefix" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations><op id="address-monitor" name="monitor" interval="10s"/></operations>
      </primitive>
      <primitive id="web-server" class="systemd" type="nginx">
        <operations><op id="server-monitor" name="monitor" interval="10s"/></operations>
      </primitive>
    </group>
  </resources>
</configuration>
END
within 120 serves
within 60 runs_in_pacemaker n1
on n1 sh -ec 'touch /run/address-events; systemd-run --quiet sh -c "ip monitor address | grep --line-buffered ^Deleted.*10.77.1.100 >/run/address-events"'
original=$(fingerprint)

step "Cluster Server adopts them"
migrate

step "Pacemaker takes them back"
on n1 cluster cluster set FencingPolicy=required
on n1 cluster maintenance on
on n1 cluster cluster shutdown --confirm=lab
on_all sh -ec 'systemctl disable --now clusterd corosync; mv /var/lib/cluster /root/cluster-database'
on_all sh -ec 'rm -rf /etc/cluster/guards && systemctl daemon-reload'
on_all sh -ec 'cp -a /root/corosync/. /etc/corosync; systemctl enable --now corosync pacemaker'
within 120 runs_in_pacemaker n1
on n1 crm_attribute --name maintenance-mode --delete
on n1 crm_resource --wait
check_undisturbed

step "Cluster Server adopts them with its own types, and moves them"
# In place of a reboot. These monitors have started no process.
on_all sh -ec 'systemctl stop "cluster-resource-monitor@*"; rm -rf /run/cluster/*/ /run/cluster/*.*'
check_undisturbed
on_all sh -ec 'systemd-tmpfiles --create; systemctl enable --now clusterd'
migrate --native
[ "$(on n1 cluster resource list -g Type | sort | xargs)" = "file-system generic-service ip-address" ] || wrong "the types are not the built-in ones"
on n1 cluster move web n2
within 30 serves
[ -z "$(on n1 ip -oneline address show to 10.77.1.100)" ] || wrong "n1 still has the address"
step "done"
