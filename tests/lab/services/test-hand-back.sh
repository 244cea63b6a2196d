#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Running servers enter and leave the cluster with their processes and their data.
#
#   test-hand-back.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab hand-back 2 "$1"
[ -e /usr/lib/ocf/resource.d/heartbeat/Stateful ] || { echo "needs resource-agents"; exit 77; }
[[ -x /usr/sbin/smbd && -x /usr/bin/smbclient ]] || { echo "needs samba and smbclient"; exit 77; }

mkdir -p "$tree/opt" "$tree/etc/systemd/system"
printf '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n' >"$tree/etc/systemd/system/app@.service"
printf '#!/bin/sh\necho $$ >/run/talker.pid\nwhile sleep 1; do cat /run/word || true; done\n' >"$tree/opt/talker"
cat >"$tree/opt/script" <<'END'
#!/bin/sh
case $1 in
  online) sleep infinity & echo $! >/run/script.pid ;;
  is-alive) xargs kill -0 </run/script.pid ;;
  offline | terminate | close) rm -f /run/script.pid ;;
  *) exit 3 ;;
esac
END
chmod 755 "$tree"/opt/{talker,script}
printf '[Socket]\nListenStream=7070\n[Install]\nWantedBy=sockets.target\n' >"$tree/etc/systemd/system/door.socket"
printf '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n' >"$tree/etc/systemd/system/door.service"

# expect TEXT NODE COMMAND...: whether it succeeds or not
expect ()
{
  local output

  output=$(on "${@:2}" 2>&1) || true
  echo "$output"
  [[ $output == *"$1"* ]] || wrong "${*:3} does not say '$1'"
}
add () { on n1 cluster resource create "$1-$2" --group "$1" --type "${@:3}"; }
keeps_process () { [ "$(process_of_service "$1" "$2")" = "$pid" ] || wrong "$2 on $1 has lost its process"; }
has_address () { [ -n "$(on "$1" ip -o address show to "$2")" ]; }
is_disabled () { [ "$(on "$1" systemctl is-enabled "$2")" = disabled ]; }
hand_back () { on n1 cluster group delete "$1" --keep-running --yes; }

"$lab" up 2 --tree "$tree"
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes

step "a server keeps its process and its node when it gets an address"
on n2 systemctl start app@web
pid=$(process_of_service n2 app@web)
on n1 cluster group create web
add web address ip-address Address=10.77.1.80
add web unit generic-service ServiceName=app@web
on n1 sh -ec 'cluster resource depend web-unit web-address; cluster online web'
group_is n1 web online n2
keeps_process n2 app@web

step "a plan and a refusal change nothing"
add web talker generic-application CommandLine=/opt/talker
on n1 cluster online web
talker=$(on n2 cat /run/talker.pid)
expect "10.77.1.80/24 will not survive a reboot" n1 cluster group delete web --keep-running --plan
on n1 sh -ec 'cluster group create user; cluster group depend user web'
expect "cluster group delete user --keep-running" n1 cluster group delete web --keep-running --yes
on n1 sh -ec 'cluster group delete user; cluster group set web ProbePort=59999'
expect "cluster group set web ProbePort=0" n1 cluster group delete web --keep-running --yes
on n1 cluster group set web ProbePort=0
expect "not in maintenance mode" n1 cluster resource control web-unit hand-back
! is_enabled n2 app@web || wrong "the unit was enabled"

step "after an interrupted hand-back, the end of maintenance adopts the unit again"
on n1 cluster maintenance on web
within 30 on n1 cluster resource control web-unit hand-back
on n1 cluster maintenance off web
within 30 on n2 systemctl is-active cluster-order-app:web
keeps_process n2 app@web
on n1 cluster resource restart web-unit
[ "$(process_of_service n2 app@web)" != "$pid" ] || wrong "the cluster does not control the unit"
pid=$(process_of_service n2 app@web)

step "the group is handed back"
hand_back web
web_pid=$pid
is_enabled n2 app@web
within 30 is_disabled n1 app@web

step "a server survives an address that cannot start"
on n1 systemctl start app@taken
pid=$(process_of_service n1 app@taken)
on n1 cluster group create taken
add taken address ip-address Address=10.77.1.2
add taken unit generic-service ServiceName=app@taken
on n1 cluster resource depend taken-unit taken-address
expect 10.77.1.2 n1 cluster online taken
keeps_process n1 app@taken
hand_back taken
keeps_process n1 app@taken

step "the only copy is not stopped for an empty disk, and the disk does not hide its data"
on n2 sh -ec 'mkdir /srv/mail; echo hello >/srv/mail/ann; systemctl start app@mail'
pid=$(process_of_service n2 app@mail)
on n1 cluster group create mail
add mail files file-system Device=mail FileSystemType=tmpfs MountPoint=/srv/mail
add mail unit generic-service ServiceName=app@mail
on n1 cluster resource depend mail-unit mail-files
expect "the only copy" n1 cluster online mail
expect "the only copy" n2 cluster online mail
keeps_process n2 app@mail
expect "the only copy" n1 cluster online mail --plan
on n1 sh -ec 'cluster offline mail; cluster move mail n2'
within 30 on n2 sh -c '! systemctl is-active app@mail'
expect "would hide data" n1 cluster online mail
expect hello n2 cat /srv/mail/ann
on n1 sh -ec 'cluster resource set mail-files HideExistingFiles=yes; cluster online mail'

step "a unit that needs a mount is not enabled, even through other groups"
on n1 sh -ec 'cluster group create near; cluster group create far; cluster group depend near mail; cluster group depend far near'
for name in near far; do
  add $name unit generic-service ServiceName=app@$name
  on n1 cluster online $name
done
for name in far near; do expect "run: systemctl enable app@$name" n1 cluster group delete $name --keep-running --yes; done
expect "mail /srv/mail tmpfs defaults 0 0" n1 cluster group delete mail --keep-running --yes
within 30 is_disabled n2 app@mail
on n1 systemctl start app@mail
! on n1 systemctl is-active app@mail || wrong "the unit has started without its storage"

step "a clone keeps its instances, its roles and the primary's address"
on n1 cluster group create db --clone --primaries=1
add db state ocf-agent Agent=ocf:heartbeat:Stateful Parameters=state=/run/db.state
add db unit generic-service ServiceName=app@db
add db address ip-address Address=10.77.1.81 PrimaryOnly=yes
on n1 cluster online db
primary=$(owner_of n1 db)
roles=$(on n1 cat /run/db.state; on n2 cat /run/db.state)
hand_back db

step "an adopted service takes its socket along, and gets back its own way of starting"
on n1 sh -ec 'systemctl enable --now door.socket; systemctl start door; cluster adopt door.service --check=none --yes; cluster move door n2'
on n2 systemctl is-active door.socket
hand_back door
is_enabled n2 door.socket
within 30 is_disabled n2 door.service

step "a disk, its Samba share and a script are handed back"
mkfs.ext4 -q "$shared/office.img" 20M
device=/dev/$("$here/share-disk.sh" office /srv/office.disk)
# A node has only the loop devices that existed when it booted.
for node in n1 n2; do on $node sh -c "[ -e $device ] || cp --archive /srv/office.disk $device"; done
on n2 sh -ec 'mkdir /srv/office; printf "[global]\nmap to guest = bad user\ninclude = /run/cluster-shares/smb.conf\n" >/etc/samba/smb.conf'
on n1 sh -ec 'cluster group create office; cluster move office n2'
add office files file-system "Device=$device" FileSystemType=ext4 MountPoint=/srv/office
add office server generic-service ServiceName=smbd
add office share file-share ShareName=texts Path=/srv/office GuestAccess=yes
add office script generic-script ScriptPath=/opt/script
on n1 sh -ec 'cluster resource depend office-server office-files; cluster resource depend office-share office-server; cluster online office'
on n2 sh -c 'echo dear-ann >/srv/office/letter'
samba_pid=$(process_of_service n2 smbd)
advice=$(hand_back office 2>&1)
echo "$advice"

step "everything outlives the cluster's service and its monitors"
[ -z "$(on n1 cluster group list -g Name)" ] || wrong "a group is left"
for node in n1 n2; do
  # The one restart followed "cluster create" or "cluster join".
  [ "$(on $node systemctl show --value --property NRestarts clusterd)" = 1 ] || wrong "clusterd has crashed on $node"
  on $node systemctl stop clusterd 'cluster-resource-monitor@*'
  on $node sh -ec 'systemctl is-active app@db'
  is_enabled $node app@db
done
pid=$web_pid keeps_process n2 app@web
has_address n2 10.77.1.80
has_address "$primary" 10.77.1.81
[ "$(on n1 cat /run/db.state; on n2 cat /run/db.state)" = "$roles" ] || wrong "the roles have changed"
on n2 sh -ec 'mountpoint /srv/mail; systemctl is-active app@mail; echo still-talking >/run/word'
within 30 on n2 journalctl --identifier=web-talker --grep=still-talking
on n2 kill -0 "$talker"
on n2 /opt/script is-alive
pid=$samba_pid keeps_process n2 smbd
expect dear-ann n1 smbclient --no-pass //10.77.1.2/texts --command='get letter -'

step "after a reboot, the units run as promised, and the printed advice restores the share"
sed -n 's|.*/etc/fstab on this node: ||p' <<<"$advice" | on n2 tee --append /etc/fstab
on n2 sh -ec "cat /run/cluster-shares/*.share >>/etc/samba/smb.conf; $(grep -o 'systemctl enable .*' <<<"$advice")"
"$lab" stop n2
"$lab" start n2
on n1 systemctl start clusterd
within 90 are_up n1 n2
for unit in app@web app@db door.socket; do within 60 on n2 systemctl is-active $unit; done
for unit in app@mail smbd; do expect inactive n2 systemctl is-active $unit; done
! has_address n2 10.77.1.80 || wrong "the address has returned"
on n2 mount --all # in a container, systemd skips the devices of fstab
on n2 systemctl start multi-user.target
expect dear-ann n1 smbclient --no-pass //10.77.1.2/texts --command='get letter -'
