#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Fails over a file share, a print server and a DHCP server, prepared as the manual says. n3 is their client.
#
#   test-office-servers.sh BUILD_DIRECTORY
#
# Fails over templates: samba-share print-server dhcp-server
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"
# shellcheck source=tests/lab/office.sh
. "$here/office.sh"

for program in smbd:samba smbclient:smbclient cupsd:cups lp:cups-client kea-dhcp4:kea-dhcp4-server busybox:busybox; do
  PATH=$PATH:/usr/sbin command -v "${program%:*}" >/dev/null || { echo "needs ${program%:*}: apt-get install ${program#*:}"; exit 77; }
done
open_lab office 3 "$1"

# shellcheck disable=SC2154
at_end () { [ "$code" = 0 ] || on n2 journalctl --no-pager -n 30 -u cups -u kea-dhcp4-server -u smbd; }

has_client () { [[ "$(on n1 smbstatus --shares)" == *"$1"* ]]; }

step "two nodes and a client"
"$lab" up 3 --tree "$tree"
prepare n1
prepare n2
on_disk files 'mkdir --mode 700 /mnt/private; mkdir --mode 1777 "/mnt/our texts" /mnt/other'
on_disk print 'mkdir /mnt/etc /mnt/spool /mnt/cache'
on_disk dhcp :
make_cluster 2
on n1 cluster node pause n2
make files samba-share files /srv/files --set=address=10.77.1.101
on n1 cluster resource accept files-server data:/var/lib/samba data:/var/cache/samba
make print print-server print /srv/print --set=address=10.77.1.102
make dhcp dhcp-server dhcp /var/lib/kea --set=address=10.77.1.103
on n1 cluster node resume n2
on n1 sh -c 'printf "secret\nsecret\n" | smbpasswd -s -a anna'
smbd=$(process_of_service n1 smbd)

step "a share says what it needs"
for share in texts other; do
  on n1 cluster resource create $share --group files --type file-share ShareName=$share Path=/srv/files/other RestartAction=none
  on n1 cluster resource depend $share files-server
done
on n1 cluster resource set texts 'Path=/srv/files/our texts' ValidUsers=anna 'Remark=100% ours'
! on n1 cluster resource set texts $'Remark=one\n[two]' || wrong "a line break was accepted"
for option in 'smb encrypt=require' 'host allow=10.77.1.3' workgroup=OFFICE 'vfs objects=recyle'; do
  [[ "$(on n1 cluster resource set texts "Options=$option" 2>&1)" == *"Options"*"Samba "* ]] || wrong "$option was accepted"
done
on n1 cluster resource set texts 'Options=create mask=0640,vfs objects=posixacl'
[[ "$(on n1 cluster resource online texts 2>&1)" == *"include = /run/cluster-shares/smb.conf"* ]] || wrong "the missing include is not named"
for node in n1 n2; do
  on $node sh -c 'echo "include = /run/cluster-shares/smb.conf" >>/etc/samba/smb.conf'
done
on n1 cluster resource set other ShareName=FIXED
[[ "$(on n1 cluster resource online other 2>&1)" == *"already has a share"* ]] || wrong "a share of smb.conf was taken over"
on n1 cluster resource set other ShareName=other

step "shares are added and removed while Samba runs"
on n1 cluster resource online texts other
on n3 sh -c 'printf hello >/tmp/letter'
smb texts 'put /tmp/letter letter'
on n3 systemd-run --quiet sh -c 'sleep 600 | smbclient //10.77.1.101/other --user anna%secret'
within 30 has_client other
on n1 cluster resource offline other
! has_client other || wrong "a client is still connected"
! smb other ls || wrong "the share is still offered"
on n1 cluster resource delete other --yes
smb texts 'ls letter'
[ "$(process_of_service n1 smbd)" = "$smbd" ] || wrong "Samba was restarted"

step "a print job waits, and two clients get leases"
on n1 lpadmin -p paper -v file:/dev/null -E -o printer-is-shared=true
on n1 cupsdisable paper
on n3 lp -h 10.77.1.102 -d paper /tmp/letter
first=$(lease 0a)
second=$(lease 0b)
{ is_new_lease "$first" && is_new_lease "$second" "$first"; } || wrong "the leases are $first and $second"

step "n1 loses its power"
take_over files print dhcp
smb texts 'get letter /tmp/copy'
[ "$(on n3 cat /tmp/copy)" = hello ] || wrong "the file is lost"
[[ "$(on n3 lpstat -h 10.77.1.102 -o)" == paper-1* ]] || wrong "the job is lost"
on n2 cupsenable paper
within 30 on n3 sh -c 'lpstat -h 10.77.1.102 -W completed -o | grep -q paper-1'
is_new_lease "$(lease 0c)" "$first" "$second" || wrong "a new client did not get a free address"
[ "$(lease 0b)" = "$second" ] || wrong "a client did not get its address again"
step "done"
