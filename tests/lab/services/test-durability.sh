#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# What the cluster adds for the durability of MariaDB and CUPS on shared disks, from the plan to the hand-back.
# A container cannot lose its page cache, so tests/vm/test-vm-durability.sh has the power cuts.
#
#   test-durability.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"

for program in mariadb-install-db:mariadb-server cupsd:cups; do
  PATH=$PATH:/usr/sbin command -v "${program%:*}" >/dev/null || { echo "needs ${program%:*}: apt-get install ${program#*:}"; exit 77; }
done
open_lab durability 2 "$1"

both () { on n1 sh -ec "$1"; on n2 sh -ec "$1"; }
lists () { [[ $(on n1 cluster problems --json || true) =~ $1 ]]; }
is_quiet () { ! lists 'configuration-differs|resource-at-risk|restart-pending'; }
is_synchronous () { [[ ,$(on "$1" findmnt --noheadings --output=FS-OPTIONS "$2"), == *,sync,* ]]; }
is_asynchronous () { on "$1" mountpoint "$2" && ! is_synchronous "$@"; }
has_line () { on "$1" grep -q '^DirtyCleanInterval 0' /etc/cups/cupsd.conf; }

# says PATTERN ARGUMENT...
says ()
{
  local said

  said=$(on n1 cluster "${@:2}" 2>&1) || wrong "failed: ${*:2}: $said"
  echo "$said"
  [[ $said =~ $1 ]] || wrong "no match for '$1': ${*:2}"
}

step "MariaDB runs on a mounted disk, with its binary log in /var/log/mysql"
"$lab" up 2 --tree "$tree"
make_cluster 2
device=$(on n1 sh -ec 'mkfs.ext4 -q /shared/shop 400M >&2; losetup --find --show /shared/shop')
at_end () { losetup --detach "$device"; }
# The nodes run no udev.
both "mkdir -p /dev/disk/by-uuid; ln -s $device /dev/disk/by-uuid/\$(blkid -o value -s UUID $device)
  rm -rf /var/lib/mysql/* /var/log/mysql; printf '[mysqld]\ninnodb_log_file_size = 8M\n' >/etc/mysql/conf.d/lab.cnf
  sed -i 's/^#log_bin/log_bin/' /etc/mysql/mariadb.conf.d/50-server.cnf
  sed -i -e 's/^Listen localhost:631/Port 631/' -e 's/^IdleExitTimeout.*/IdleExitTimeout 0/' /etc/cups/cupsd.conf"
on n1 sh -ec "mount $device /var/lib/mysql; install -d -m 2750 -o mysql -g adm /var/log/mysql
  mariadb-install-db --user=mysql --skip-test-db >/dev/null; systemctl start mariadb; mariadb -e 'create database early'"

step "the adoption names the cost, and restarts nothing"
pid=$(process_of_service n1 mariadb)
says 'wait for the disk.*MariaDB.*SyncWrites=no.*binary log in /var/log/mysql' \
  adopt mariadb --group=shop --data=/var/lib/mysql --copy-configuration --yes
[ "$(process_of_service n1 mariadb)" = "$pid" ] || wrong "MariaDB was restarted"
is_synchronous n1 /var/lib/mysql || wrong "the disk lacks the option sync"
within 60 lists 'needs its binary log.*cluster offline'
within 60 lists 'the data in /var/log/mysql stays behind'

step "after a restart of the group, the log moves with the disk"
on n1 sh -ec 'cluster offline shop; cluster online shop'
within 90 is_quiet
on n1 cluster move shop n2
! on n1 mountpoint /var/log/mysql || wrong "the log is still mounted on n1"
on n2 grep -rq 'create database early' /var/log/mysql || wrong "n2 lacks the earlier log"
[ "$(on n2 mariadb -Ne 'show databases' | grep -c cluster)" = 0 ] || wrong "the log appears as a database"
within 90 is_quiet

step "the option follows the settings"
on n1 cluster resource set shop-files SyncWrites=no
within 60 is_asynchronous n2 /var/lib/mysql
within 60 lists 'can lose the last writes of MariaDB'
on n1 cluster resource set shop-files SyncWrites=auto
within 60 is_synchronous n2 /var/lib/mysql

step "the line for CUPS is no difference between the nodes, and needs no restart"
on_disk print 'cp -a /var/spool/cups/. /mnt'
on n1 cluster node pause n2
says 'wait for the disk.*CUPS.*DirtyCleanInterval' group create print --template=print-server --plan \
  --set=address=10.77.1.102 --set=disk=/shared/print --set=directory=/var/spool/cups
make print print-server print /var/spool/cups --set=address=10.77.1.102
on n1 cluster node resume n2
on n1 cluster resource accept print-server data:/var/cache/cups
{ has_line n1 && ! has_line n2; } || wrong "the line is not only on the owner"
on n1 cluster validate >/dev/null || true
is_quiet || wrong "$(on n1 cluster problems)"
says 'No differences' resource diff print-server
on n1 cluster move print n2
{ has_line n2 && ! has_line n1; } || wrong "the line has not moved"

step "a hand-back takes it all away"
says 'cluster-binlog-var-log-mysql /var/log/mysql none bind' group delete shop --keep-running --yes
on n1 cluster group delete print --keep-running --yes
{ is_asynchronous n2 /var/lib/mysql && is_asynchronous n2 /var/spool/cups; } || wrong "the option sync remains"
! has_line n2 || wrong "the line remains"
on n2 mariadb -e 'create database late'
