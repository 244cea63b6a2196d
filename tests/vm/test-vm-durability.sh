#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Cuts the power under clients that write to MariaDB, Samba, Kea and CUPS. Nothing that was acknowledged may be lost.
# The servers have Debian's settings, apart from those that admit the clients.
#
#   test-vm-durability.sh BUILD_DIRECTORY [volume|disk [shop|files|dhcp|print]...]
# shellcheck disable=SC2317,SC2154 # the functions are called by the name of their group
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/vm-frame.sh
. "$here/vm-frame.sh"

storage=${2:-volume}
groups=("${@:3}")
# The target has three disks. test-vm-apparmor.sh has Kea on one.
[ ${#groups[@]} -gt 0 ] || { groups=(shop files print); [ "$storage" = disk ] || groups+=(dhcp); }
declare -A addresses=([shop]=10.77.1.101 [files]=10.77.1.102 [dhcp]=10.77.1.103 [print]=10.77.1.104)
declare -A templates=([shop]=mariadb [files]=samba-share [dhcp]=dhcp-server [print]=print-server)
declare -A directories=([shop]=/var/lib/mysql [files]=/srv/share [dhcp]=/var/lib/kea [print]=/var/spool/cups)
writers=()

has_group () { [[ " ${groups[*]} " == *" $1 "* ]]; }

# Debian's scripts around each start of MariaDB are slow under emulation.
prepare_servers ()
{
  on "$1" tee /etc/kea/kea-dhcp4.conf >/dev/null <<'END'
{ "Dhcp4": {
  "interfaces-config": { "interfaces": [ "eth0/10.77.1.103" ], "dhcp-socket-type": "udp" },
  "control-socket": { "socket-type": "unix", "socket-name": "/run/kea/kea4-ctrl-socket" },
  "lease-database": { "type": "memfile", "lfc-interval": 3600 },
  "subnet4": [ { "id": 1, "subnet": "10.99.0.0/16", "pools": [ { "pool": "10.99.1.1 - 10.99.9.254" } ],
                 "relay": { "ip-addresses": [ "10.77.1.254" ] } } ] } }
END
  on "$1" sh -e <<'END'
printf '[mysqld]\nbind-address = *\n' >/etc/mysql/mariadb.conf.d/91-listen.cnf
echo '#!/bin/true' >/etc/mysql/debian-start; rm /usr/bin/galera_recovery
useradd --uid 2000 ann; install -d -o ann /srv/share; install -d -o _kea -g _kea /var/lib/kea
printf '[share]\npath = /srv/share\nread only = no\n' >>/etc/samba/smb.conf
printf 'secret\nsecret\n' | smbpasswd -s -a ann
sed -i -e 's/^Listen localhost:631/Port 631\nServerAlias */' -e 's|^<Location />|&\n  Allow @LOCAL|' \
  -e 's/^IdleExitTimeout.*/IdleExitTimeout 0/' /etc/cups/cupsd.conf
printf '%s\n' '<Printer paper>' 'DeviceURI file:/dev/null' 'State Stopped' 'Accepting Yes' 'Shared Yes' '</Printer>' \
  >/etc/cups/printers.conf
END
}

make_servers ()
{
  prepared pair
  prepare_servers n2 &
  prepare_servers n1
  wait $!
  on n1 systemctl start mariadb
  on n1 mariadb -e 'create database lab; create table lab.commits (number bigint primary key);
    create user lab; grant all on lab.* to lab'
  on n1 systemctl stop mariadb
  on n1 cluster fence set switch Action=off
  on_each sync n1 n2
}

enable_binary_log ()
{
  on_each 'install -d -m 2750 -o mysql /var/log/mysql
    sed -i "s/^#log_bin/log_bin/" /etc/mysql/mariadb.conf.d/50-server.cnf; sync' n1 n2
}

# create GROUP OPTION...
create ()
{
  on n1 cluster group create "$1" "--template=${templates[$1]}" "--set=address=${addresses[$1]}" \
    "--set=directory=${directories[$1]}" "${@:2}"
}

create_on_volume ()
{
  create "$1" --set=storage-type=replicated "--set=size=$([ "$1" = shop ] && echo 160M || echo 48M)" --set=source=n1
}

# create_on_disk GROUP DISK_NUMBER
create_on_disk ()
{
  on n1 sh -ec "mkfs.ext4 -q $(disk "$2"); mount $(disk "$2") /mnt; cp -a ${directories[$1]}/. /mnt; umount /mnt"
  create "$1" "--set=disk=$(disk "$2")"
  [ "$1" != files ] || on n1 cluster resource accept files-server data:/var/lib/samba data:/var/cache/samba
  on n1 cluster move "$1" n1
  on n1 cluster online "$1"
}

# become_client GROUP write|lost
become_client ()
{
  [ "$1" = shop ] || exec "$lab" client python3 /shared/office_client.py "$2" "$1" "/shared/$1.log" "${addresses[$1]}"
  exec "$lab" client python3 /shared/commit_client.py "$2" /shared/shop.log "${addresses[shop]}"
}

count () { wc -l <"$shared/$1.log"; }
has_items () { [ "$(count "$1")" -ge "$2" ]; }
is_synchronous () { [[ ,$(on "$1" findmnt --noheadings --direction=backward --first-only --output=FS-OPTIONS "$2"), == *,sync,* ]]; }
serves () { [ "$(on "$1" cluster resource show "$2-server" -g State)" = online ] && on "$1" mountpoint "${directories[$2]}"; }
are_healthy () { [ "$storage" = disk ] || [ "$(on "$1" cluster volume list | grep -c healthy)" = ${#groups[@]} ]; }
# The first inspection lets a group move.
is_inspected () { ! on "$1" cluster problems | grep -i 'binary log\|/var/log/mysql\|inspect' >/dev/null; }

stop_writers ()
{
  [ ${#writers[@]} = 0 ] || { kill "${writers[@]}"; wait "${writers[@]}"; } || true
  writers=()
}

at_end () { stop_writers; }

# CUPS lists a job even if its document is empty.
check_documents ()
{
  local missing

  missing=$(cut -d ' ' -f 1 "$shared/print.log" \
    | grep -vxFf <(on "$1" sh -c 'cat /var/spool/cups/d*' | uniq --count | awk '$1 == 1000 { print $3 }') || true)
  [ -z "$missing" ] || wrong "the documents of acknowledged jobs are lost: $missing"
}

# cut_power NODE SUCCESSOR
cut_power ()
{
  local group lost
  local -A before

  within 600 are_healthy "$2"
  on "$1" cluster validate >/dev/null || true
  within 300 is_inspected "$1"
  on "$1" cluster problems || true
  for group in "${groups[@]}"; do
    touch "$shared/$group.log"
    before[$group]=$(count "$group")
    become_client "$group" write &
    writers+=($!)
  done
  for group in "${groups[@]}"; do
    within 400 has_items "$group" $((before[$group] + 8))
  done
  step "$1 loses power"
  "$lab" kill "$1"
  stop_writers
  for group in "${groups[@]}"; do
    within 900 serves "$2" "$group"
    lost=$(become_client "$group" lost)
    [ -z "$lost" ] || wrong "$group has lost $(wc -l <<<"$lost") of $(count "$group") acknowledged items: $lost"
    [ "$group" != print ] || check_documents "$2"
    echo "$group has all $(count "$group") acknowledged items."
  done
}

open_vm_lab "durability-$storage" "$1"
prepared servers
# Several servers on one emulated processor can starve Corosync.
on n1 cluster cluster set Detection=cloud --yes
cp "$here"/{commit,office}_client.py "$shared/"

if [ "$storage" = disk ]; then
  step "MariaDB has a binary log on n1, and the servers move to shared disks"
  attach_disks 2
  enable_binary_log
  on n1 sh -ec 'systemctl start mariadb; mariadb -e "create database early"; systemctl stop mariadb'
  for number in "${!groups[@]}"; do
    create_on_disk "${groups[number]}" "$number"
  done
  cut_power n1 n2
  ! has_group shop || on n2 grep -q 'create database early' /var/log/mysql/mysql-bin.000001 || wrong "the first log is missing"
  exit
fi

step "the servers move to replicated volumes"
on n1 cluster volume pool n1 /dev/vdd
on n1 cluster volume pool n2 /dev/vdd
for group in "${groups[@]}"; do
  create_on_volume "$group"
done
! has_group shop || ! is_synchronous n1 /var/lib/mysql || wrong "InnoDB alone does not need the option sync"
cut_power n1 n2
has_group shop || exit 0

step "n1 returns, and MariaDB gets a binary log while its group runs"
"$lab" start n1
within 600 are_up n1 n2
enable_binary_log
within 300 is_synchronous n2 /var/log/mysql
on n2 systemctl restart mariadb
within 300 serves n2 shop
cut_power n2 n1
