#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Migrates guests over each kind of connection, breaks those connections, and migrates with the agent VirtualDomain.
#
#   test-migration-transports.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/guests.sh
. "$here/guests.sh"
open_lab transports 2 "$1"

configure () { on n1 cluster resource set guest-machine "$@"; }

# expect_only GUEST NODE: the migration has ended, and the guest has never rebooted.
expect_only ()
{
  within 90 says '"migration":{}' "$2" cluster group show "$1" --json
  within 90 group_is "$2" "$1" online "$2"
  within 60 has_no_copy "n$((3 - ${2#n}))" "$1"
  expect_guest "$1" "$2" 1
}

move_live ()
{
  on n1 cluster move "$1" "$2"
  expect_only "$1" "$2"
}

make_certificate ()
{
  openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=$1" -keyout "$shared/$1.key" -out "$shared/$1.pem" "${@:2}" 2>/dev/null
}

enable_tls ()
{
  make_certificate "$1" -CA "$shared/ca.pem" -CAkey "$shared/ca.key" -addext "subjectAltName=DNS:$1" \
    -addext basicConstraints=critical,CA:FALSE
  on "$1" sh -e <<END
install -D -m 644 /shared/ca.pem /etc/pki/CA/cacert.pem
install -D -m 644 /shared/ca.pem /etc/pki/qemu/ca-cert.pem
for side in client server; do
  install -D -m 644 /shared/$1.pem /etc/pki/libvirt/\${side}cert.pem
  install -D -m 600 /shared/$1.key /etc/pki/libvirt/private/\${side}key.pem
  install -m 644 /shared/$1.pem /etc/pki/qemu/\$side-cert.pem
  install -m 600 -o libvirt-qemu /shared/$1.key /etc/pki/qemu/\$side-key.pem
done
systemctl --quiet stop libvirtd.service
systemctl start libvirtd-tls.socket
virsh capabilities >/dev/null
END
}

step "two nodes with libvirt and certificates"
boot_hypervisors 2
make_certificate ca -addext keyUsage=keyCertSign
enable_tls n1
enable_tls n2
make_cluster 2
start_guest n1 guest --ballast 64
adopt_guest n1 guest

step "a refusal by the target, a failed login and a bad host name are reported"
on n2 ln -s /bin/false /etc/libvirt/hooks/qemu.d/refuse
refuses qemu.d/refuse n1 cluster move guest n2
on n2 rm /etc/libvirt/hooks/qemu.d/refuse
expect_only guest n1
on n2 mv /root/.ssh /root/away
refuses "Permission denied" n1 cluster move guest n2
on n2 mv /root/away /root/.ssh
expect_only guest n1
configure MigrationHosts.n2=n2/system
refuses "not a host name" n1 cluster move guest n2
expect_only guest n1

step "a target that does not answer ends the migration"
configure MigrationHosts.n2=n2 MigrationStallTimeoutMs=3s
on n2 systemctl kill --signal=STOP --kill-who=main ssh
refuses MigrationStallTimeoutMs n1 cluster move guest n2
expect_only guest n1
within 90 says None n1 virsh domjobinfo guest
on n2 systemctl kill --signal=CONT --kill-who=main ssh

configure MigrationStallTimeoutMs=1min MigrationBandwidth=1
for victim in n1:libvirtd.service n2:libvirtd.service 'n1:cluster-resource-monitor@virtual-machine-*'; do
  step "the guest stays when $victim is killed"
  on n1 cluster move guest n2 --no-wait
  within 60 says "of memory left" n1 cluster resource show guest-machine
  on "${victim%:*}" systemctl kill --signal=KILL --kill-who=main "${victim#*:}"
  expect_only guest n1
done

step "libvirt's TLS, QEMU's TLS and an unencrypted channel"
configure MigrationBandwidth=0 MigrationTransport=tls
move_live guest n2
configure MigrationChannel=tls
move_live guest n1

configure MigrationStallTimeoutMs=5s
for ports in 16514 49152-49215; do
  step "a TLS handshake on port $ports that is never answered does not block the guest"
  # The target acknowledges the first message and then says nothing, so TCP never gives up.
  on n2 nft "add table inet mute; add chain inet mute out { type filter hook output priority 0; }
    add rule inet mute out tcp sport $ports meta length > 100 drop"
  refuses "keeps running" n1 cluster move guest n2
  within 60 says None n1 virsh domjobinfo guest
  on n2 nft delete table inet mute
  expect_only guest n1
done
configure MigrationStallTimeoutMs=1min
configure MigrationTransport=ssh MigrationChannel=unencrypted
move_live guest n2

step "canceling VirtualDomain ends a migration that libvirt runs by itself"
start_guest n1 agent --ballast 64
on n1 cluster group create agent
on n1 cluster resource create domain --group agent --type ocf-agent Agent=ocf:heartbeat:VirtualDomain AllowMigrate=yes \
  Parameters.config=/shared/agent.xml Parameters.migration_transport=ssh Parameters.migrate_options=--p2p
on n1 cluster online agent
on n1 virsh migrate-setspeed agent 1
operation=$(on n1 cluster move agent n2 --no-wait)
within 60 is_sending n1 agent
on n1 cluster operation cancel "$operation"
expect_only agent n1

step "VirtualDomain migrates"
on n1 virsh migrate-setspeed agent 10000
move_live agent n2
