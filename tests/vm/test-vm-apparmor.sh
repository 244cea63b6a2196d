#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Fails over the servers that Debian confines with AppArmor, with the rules from the manual. n3 is their client.
#
#   test-vm-apparmor.sh BUILD_DIRECTORY
#
# Fails over templates: samba-share print-server dhcp-server
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"
# shellcheck source=tests/lab/office.sh
. "$here/office.sh"
open_vm_lab apparmor "$1"
prepared pair

# shellcheck disable=SC2154
at_end () { [ "$code" = 0 ] || for node in n1 n2; do on "$node" journalctl -n 30 -u cups -u kea-dhcp4-server -u smbd; violations "$node"; done; }

violations () { on "$1" journalctl --quiet --output=cat _TRANSPORT=kernel _TRANSPORT=audit | sed -En '/apparmor="(DENIED|ALLOWED)"/p'; }

prepare_confined ()
{
  prepare "$1"
  on "$1" sh -ec 'echo "include = /run/cluster-shares/smb.conf" >>/etc/samba/smb.conf; sysctl --quiet kernel.printk_ratelimit=0'
  grep '^    .*/etc/apparmor.d/' "$here/../../docs/templates.md" | on "$1" sh -e
}

# create GROUP TEMPLATE DISK_NUMBER DIRECTORY COMMANDS [OPTION]...: COMMANDS fill the new disk.
create ()
{
  on n1 sh -ec "mkfs.ext4 -q $(disk "$3"); mount $(disk "$3") /mnt; (cd /mnt; $5); umount /mnt"
  on n1 cluster group create "$1" --template="$2" --set=address="10.77.1.$((101 + $3))" --set=disk="$(disk "$3")" --set=directory="$4" "${@:6}"
  on n1 cluster move "$1" n1
  on n1 cluster group online "$1" --wait
}

# Debian's profiles also log violations that have nothing to do with the cluster, so only its paths count.
check_confinement ()
{
  local labels profile logged

  labels=$(on "$1" ps -o label:80= -C smbd,cupsd,kea-dhcp4)
  for profile in "smbd (complain)" "cupsd (enforce)" "kea-dhcp4 (enforce)"; do
    [[ $labels == *"$profile"* ]] || wrong "no process on $1 has the profile $profile"
  done
  logged=$(violations "$1")
  echo "$logged"
  ! grep -E 'name="/?(srv|run/cluster|var/lib/kea)' <<<"$logged" || wrong "a profile on $1 lacks a rule"
}

step "the nodes are prepared as the manual says"
prepare_confined n1 &
prepare_confined n2
wait $!
attach_disks 2
on n1 cluster fence set switch Action=off

step "the templates create their groups on n1"
create files samba-share 0 /srv/files 'mkdir --mode 700 private; mkdir --mode 1777 texts'
on n1 cluster resource accept files-server data:/var/lib/samba data:/var/cache/samba
create print print-server 1 /srv/print 'mkdir etc spool cache'
create dhcp dhcp-server 2 /var/lib/kea :
on n1 cluster resource create texts --group files --type file-share ShareName=texts Path=/srv/files/texts
on n1 cluster resource depend texts files-server
on n1 cluster resource online texts

step "the client writes a file, gets a lease and prints"
on n1 sh -ec 'printf "secret\nsecret\n" | smbpasswd -s -a anna; lpadmin -p paper -v file:/dev/null -E -o printer-is-shared=true; cupsdisable paper'
on n3 sh -c 'printf hello >/tmp/letter'
smb texts 'put /tmp/letter letter'
first=$(lease 0a)
is_new_lease "$first" || wrong "the lease is '$first'"
on n3 lp -h 10.77.1.102 -d paper /tmp/letter
check_confinement n1

step "n1 loses power"
"$lab" kill n1
within 180 group_is n2 files online n2
within 180 group_is n2 print online n2
within 180 group_is n2 dhcp online n2
smb texts 'get letter /tmp/copy'
[ "$(on n3 cat /tmp/copy)" = hello ] || wrong "the file is lost"
[[ "$(on n3 lpstat -h 10.77.1.102 -o)" == paper-1* ]] || wrong "the job is lost"
[ "$(on n2 cat /srv/print/spool/d00001-001)" = hello ] || wrong "the job's document is lost"
on n2 cupsenable paper
within 60 on n3 sh -c 'lpstat -h 10.77.1.102 -W completed -o | grep -q paper-1'
is_new_lease "$(lease 0b)" "$first" || wrong "a new client did not get a free address"
[ "$(lease 0a)" = "$first" ] || wrong "a client did not get its address again"
check_confinement n2
