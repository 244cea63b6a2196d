#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the findings, options and refusals of "cluster adopt", and that a failed adoption changes nothing.
#
#   test-adopt-command.sh BUILD_DIRECTORY
# shellcheck disable=SC2016
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in nginx sshd busybox curl; do
  command -v $program >/dev/null || { echo "needs $program"; exit 77; }
done

both () { on n1 "$@"; on n2 "$@"; }
lists () { [[ $(on n1 cluster problems --json) =~ $1 ]]; }
is_quiet () { ! lists 'configuration-differs|standby-failed|resource-at-risk|stray-copy'; }
unit_is () { [ "$(on "$1" sh -c "echo \$(systemctl is-active $2) \$(systemctl is-enabled $2)")" = "$3" ]; }
serves () { [ "$(on n2 curl --noproxy '*' -fsS -m 5 "http://$1/")" = "$2" ]; }

# says CODE PATTERN ARGUMENT...: "cluster" on n1 exits with CODE, and its output matches. The output stays in $said.
says ()
{
  local code=0
  said=$(on n1 cluster "${@:3}" 2>&1 </dev/null) || code=$?
  echo "$said"
  [ $code = "$1" ] || wrong "exit code $code instead of $1: ${*:3}"
  [[ $said =~ $2 ]] || wrong "no match for '$2': ${*:3}"
}

# install_site NODE NAME [ADDRESS:]PORT: an in-house web server with settings and data.
install_site ()
{
  on "$1" sh -ec "mkdir -p /etc/$2 /srv/$2; echo '# $1' >/etc/$2/httpd.conf; echo $1 >/srv/$2/index.html
    printf '%s\n' [Service] 'ExecStart=/bin/busybox httpd -f -p $3 -c /etc/$2/httpd.conf -h /srv/$2' \
      [Install] WantedBy=multi-user.target >/etc/systemd/system/$2.service; systemctl enable --now $2"
}

# All that an adoption of the wiki could change.
describe ()
{
  on n1 cluster group list -o name
  process_of_service n1 wiki
  both sh -c 'systemctl is-active wiki; systemctl is-enabled wiki; grep -r "" /etc/wiki | sort; ip -4 -brief address'
}

open_lab adopt 2 "$1"
"$lab" up 2 --tree "$tree"
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes

step "the candidates"
install_site n1 wiki 8001
install_site n2 wiki 8001
install_site n1 private 127.0.0.1:8002
on n1 sh -ec 'echo new >/etc/wiki/added; systemctl start nginx'
on n2 sh -ec 'echo old >/etc/wiki/surplus'
says 0 'nginx.service +80/tcp +[a-z, -]*web-server.*wiki.service +8001/tcp' adopt
[[ ! $said =~ ssh|corosync|dbus|clusterd ]] || wrong "a unit of the machine is a candidate"

step "refusals"
before=$(describe)
says 5 'Every node needs ssh.service' adopt ssh --yes
says 5 'Every node needs corosync.service' adopt corosync --yes
says 5 'does not exist' adopt nothing --yes
says 5 'not running on node .n2' adopt nginx --node=n2 --yes
says 2 'not a valid systemd unit name' adopt 'a b' --yes
says 2 'not an IP address' adopt wiki --address=wiki --yes
says 5 'data in /srv/wiki.*--data=none' adopt wiki --yes
says 5 'not the mount point' adopt wiki --data=/srv/wiki --yes
says 5 'in use' adopt wiki --address=10.77.1.2 --data=none --yes
says 5 'port 8002 of 127.0.0.1' adopt private --address=10.77.1.10 --data=none --yes
says 2 'one unit' group create two --template=service --set=unit='wiki.service private.service'
says 0 'Every node needs ssh.service' group create login --template=service --set=unit=ssh --plan

step "a UDP server on all addresses is refused, except for TFTP, which replies from a new socket"
cat >"$shared/udp.py" <<'END'
import socket, sys
server = socket.socket(type=socket.SOCK_DGRAM)
server.bind(("", int(sys.argv[1])))
while True:
    server.recv(512)
END
for port in 69 70; do
  on n1 sh -ec "printf '[Service]\nExecStart=/usr/bin/python3 - $port\nStandardInput=file:/shared/udp.py\n' \
    >/etc/systemd/system/udp$port.service; systemctl start udp$port"
  within 30 on n1 sh -c "ss -Hlun sport = $port | grep ."
done
says 5 'replies from UDP port 70' adopt udp70 --address=10.77.1.10 --data=none --plan
says 0 'udp://:69' adopt udp69 --address=10.77.1.10 --data=none --plan
[[ $said != *"replies from UDP"* ]] || wrong "the plan warns about TFTP"
on n1 systemctl stop udp69 udp70

step "the plan"
says 0 'http://:8001/.*/etc/wiki.*/srv/wiki.*Stop wiki.service on n2.*/etc/wiki/added is missing on n2' \
  adopt wiki --address=10.77.1.10 --data=none --plan
says 0 '"packages":\["nginx"[^]]*\],.*' adopt nginx --data=none --plan --json=short
[[ $said == *'"/etc/nginx"'* && $said == *'"/var/www/html"'* && $said == *'"users":["www-data"]'* ]] || wrong "nginx was not understood"
[ "$(describe)" = "$before" ] || wrong "a plan or a refusal has changed something"

step "a check that fails at the address is undone"
before=$(describe)
says 7 'was undone.*404' adopt wiki --address=10.77.1.10 --data=none --check=http://:8001/absent --yes
says 7 'was undone.*/srv/absent' adopt wiki --data=none --check='/bin/ls /srv/absent' --yes
[ "$(describe)" = "$before" ] || wrong "$(describe)"

step "a failure after the standby was changed is undone"
before=$(describe)
on n2 sh -ec 'mkdir /run/systemd/system/wiki.service.d; cd /run/systemd/system/wiki.service.d
  printf "[Service]\nKillMode=process\nExecStop=/bin/sh -c \"sleep 600 & echo \$\$! >/run/left\"\n" >stray.conf; systemctl daemon-reload'
says 7 'was undone.*still runs on node .n2' adopt wiki --address=10.77.1.10 --data=none --copy-configuration --yes
[ "$(describe)" = "$before" ] || wrong "$(describe)"
on n2 sh -ec 'rm -r /run/systemd/system/wiki.service.d; systemctl daemon-reload; kill $(cat /run/left)'

step "clusterd ends during an adoption"
on n2 sh -ec 'mkfifo /run/gate; mkdir /run/systemd/system/wiki.service.d
  printf "[Service]\nExecStop=/bin/cat /run/gate\n" >/run/systemd/system/wiki.service.d/slow.conf; systemctl daemon-reload'
on n1 cluster adopt wiki --data=none --yes &
adoption=$!
within 60 unit_is n2 wiki 'deactivating enabled'
on n1 systemctl kill --kill-who=main --signal=KILL clusterd
if wait $adoption; then wrong "the adoption succeeded"; fi
on n2 sh -ec 'echo >/run/gate; rm -r /run/systemd/system/wiki.service.d; systemctl daemon-reload; systemctl start wiki'
within 60 are_up n1 n2
unit_is n1 wiki 'active enabled'
is_gone () { ! on n1 cluster group show wiki; }
within 60 is_gone
[ "$(describe)" = "$before" ] || wrong "$(describe)"

step "an adoption that was interrupted after its start is finished by the same command"
on n1 sh -ec 'cluster adopt wiki --data=none --yes
  cluster group set wiki Description="An adoption on node n1 is under way"; systemctl restart clusterd'
within 60 are_up n1 n2
says 0 'Finish the interrupted adoption' adopt wiki --data=none --yes
says 0 '^$' group show wiki -g Description
says 0 'starts at boot again' group delete wiki --keep-running --yes
on n2 systemctl start wiki
[ "$(describe)" = "$before" ] || wrong "$(describe)"

step "of two adoptions at once, one fails"
codes=$(for group in one two; do on n1 sh -c "cluster adopt wiki --group=$group --data=none --yes >&2; echo \$?" & done | sort | xargs)
[[ $codes =~ ^0\ [57]$ ]] || wrong "the exit codes are $codes"
on n1 cluster group delete "$(on n1 cluster group list -g Name)" --keep-running --yes
on n2 systemctl start wiki
[ "$(describe)" = "$before" ] || wrong "$(describe)"

step "two units and two addresses, adopted from another node"
pid=$(process_of_service n1 wiki)
on n2 sh -ec 'mkdir /srv/private; echo n2 >/srv/private/index.html'
on n2 cluster adopt wiki private --node=n1 --address=10.77.1.10 --address=10.77.2.10/24 --data=none --copy-configuration --harmless-copies --yes
[ "$(process_of_service n1 wiki)" = "$pid" ] || wrong "the wiki was restarted"
if on n1 cluster events wiki-service --severity=warning | grep stray-copy; then wrong "the adoption has warned of its own service"; fi
unit_is n1 wiki 'active enabled'
unit_is n2 wiki 'inactive enabled'
is_guarded n2 wiki
serves 10.77.2.10:8001 n1
says 0 '^yes$' resource show wiki-private -g SafeWithoutFencing
says 0 'No differences' resource diff wiki-service
says 5 'already belongs to group' adopt wiki --group=again --yes
within 60 is_quiet
on n1 cluster move wiki n2
serves 10.77.1.10:8001 n2

step "a timer follows a group"
on n1 sh -ec 'cd /etc/systemd/system; printf "[Service]\nType=oneshot\nExecStart=/bin/sleep 1\n" >report.service
  printf "[Timer]\nOnCalendar=yearly\n[Install]\nWantedBy=timers.target\n" >report.timer; systemctl enable --now report.timer'
says 7 'report.timer is missing on n2.*was undone' adopt report.timer --with=wiki --yes
unit_is n1 report.timer 'active enabled'
on n1 cluster adopt report.timer --with=wiki --copy-configuration --yes
within 30 group_is n1 report online n2
unit_is n1 report.timer 'inactive enabled'

step "a clone"
both sh -c 'hostname >/var/www/html/index.html'
pid=$(process_of_service n1 nginx)
on n1 cluster adopt nginx --clone --address=10.77.1.11 --data=none --yes
within 60 group_is n1 nginx online
[ "$(process_of_service n1 nginx)" = "$pid" ] || wrong "nginx was restarted"
says 0 '^nginx -t -q$' resource show nginx-service -g ConfigurationTest
serves 10.77.1.11 n1
on n1 cluster move nginx-addresses n2
serves 10.77.1.11 n2

step "a copy would replace a node's own address"
for number in 1 2; do install_site n$number names 10.77.1.$number:8005; done
says 5 'listen on 10.77.1.1 instead of its own 10.77.1.2' adopt names --clone --data=none --copy-configuration --yes

step "a service that its socket starts, at an address that is not there yet"
on n1 sh -ec 'cd /etc/systemd/system; echo ann >/etc/relay.users; echo on >/etc/forwarding
  printf "%s\n" [Socket] ListenStream=10.77.1.13:8006 FreeBind=yes [Install] WantedBy=sockets.target >relay.socket
  printf "%s\n" [Unit] ConditionPathExists=/etc/forwarding [Service] "ExecStart=/lib/systemd/systemd-socket-proxyd 127.0.0.1:80" >relay.service
  systemctl enable --now relay.socket; systemctl start relay'
says 0 'Copy /etc/relay.users.*Take over relay.socket' adopt relay --address=10.77.1.13 --copy-configuration --yes
on n1 cluster move relay n2
serves 10.77.1.13:8006 n2

step "the copy is complete, with accounts and any name, or it changes nothing"
install_site n1 depot 8007
on n1 sh -ec 'groupadd --gid 2100 clerks; useradd --uid 2101 --groups clerks depot; cd /etc/depot; seq 1200 | xargs touch
  echo a >"$(printf "caf\351")"; chown depot 1; sed -i "s/^ExecStart/User=depot\n&/" /etc/systemd/system/depot.service
  systemctl daemon-reload; systemctl restart depot'
on n2 useradd --uid 2101 visitor
says 5 'user visitor has UID 2101' adopt depot --data=none --copy-configuration --yes
on n2 sh -ec 'userdel visitor; mkdir /etc/depot /srv/depot; mount -t tmpfs -o nr_inodes=100 full /etc/depot; echo old >/etc/depot/httpd.conf'
says 7 'failed and was undone.*No space left' adopt depot --data=none --copy-configuration --yes
on n2 mount -o remount,ro /etc/depot
says 7 'failed and was undone.*Read-only' adopt depot --data=none --copy-configuration --yes
[ "$(on n2 sh -c 'grep -r "" /etc/depot; ls /etc/depot; getent passwd depot; getent group depot clerks')" \
  = $'/etc/depot/httpd.conf:old\nhttpd.conf' ] || wrong "the standby was changed"
on n2 sh -ec 'umount /etc/depot; echo n2 >/srv/depot/index.html'
says 0 'Create the user depot .UID 2101. on n2.*Copy [0-9]+ more files' adopt depot --data=none --copy-configuration --yes
depot='id depot; cd /etc/depot; stat -c "%n %s %U" *'
[ "$(on n1 sh -c "$depot" | cksum)" = "$(on n2 sh -c "$depot" | cksum)" ] || wrong "the copy differs"
on n2 userdel depot
within 60 lists 'User depot is missing on n2'
on n1 cluster resource sync depot-service
on n1 cluster move depot n2
on n1 cluster offline depot
on n1 cluster group delete depot --destroy --yes

step "a shared disk"
device=$(on n1 sh -ec 'mkfs.ext4 -q /shared/shop 20M >&2; losetup --find --show /shared/shop')
at_end () { losetup --detach "$device"; }
# The nodes run no udev.
both sh -ec "mkdir -p /dev/disk/by-uuid; ln -s $device /dev/disk/by-uuid/\$(blkid -o value -s UUID $device)"
install_site n1 shop 8003
says 5 'is not mounted.*run: (mount.*start shop.service)' adopt shop --data="$device" --yes
on n1 sh -ec "${BASH_REMATCH[1]}"
says 5 'only a part.*--data=/srv/shop' adopt shop --data=/srv/shop/lost+found --yes
pid=$(process_of_service n1 shop)
says 5 'Only one node' adopt shop --data=/srv/shop --harmless-copies --yes
on n1 cluster adopt shop --check='/bin/ls /srv/shop' --data="$device" --address=10.77.1.12 --copy-configuration --yes
[ "$(process_of_service n1 shop)" = "$pid" ] || wrong "the shop was restarted"
on n1 cluster move shop n2
serves 10.77.1.12:8003 n1

step "the reviews of a group from the template"
install_site n1 notes 8004
install_site n2 notes 8004
both systemctl disable --now notes
on n1 cluster group create notes --template=service --set=unit=notes.service
on n1 cluster online notes
within 60 lists 'the data in /srv/notes stays behind'
within 60 lists '/etc/notes/httpd.conf has different contents'
says 0 'data in /srv/notes stays on node' move notes n2
on n1 cluster move notes n1
on n2 rm /srv/notes/index.html
says 5 'would stay on node .n1.*resource accept notes-service data:/srv/notes' move notes n2
says 5 'would stay on node .n1' drill notes --yes
within 60 lists 'notes. cannot fail over'
on n1 cluster resource accept notes-service data:/srv/notes
on n1 cluster drill notes --yes
on n1 cluster resource sync notes-service
within 60 is_quiet
says 0 '^http://:8004/$' resource show notes-service -g HealthCheck
on n1 chown www-data /srv/notes
says 2 'not for data' resource add-checkpoint notes-service /srv/notes
