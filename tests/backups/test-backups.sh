#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Backs up MariaDB with its local files, and a replicated PostgreSQL, to an SFTP server. That server then becomes a new
# cluster, and restores the first. tests/vm has the snapshots of volumes.
#
#   test-backups.sh BUILD_DIRECTORY
# shellcheck disable=SC2016 # the nodes expand their scripts
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in busybox curl mariadbd pg_lsclusters restic sshd; do
  command -v $program >/dev/null || { echo "needs $program"; exit 77; }
done
vault=sftp:10.77.1.3:/srv/vault

# says NODE CODE PATTERN ARGUMENT...: "cluster" exits with CODE, and its output matches.
says ()
{
  local code=0

  said=$(on "$1" cluster "${@:4}" 2>&1 </dev/null) || code=$?
  echo "$said"
  [[ $code = "$2" && $said =~ $3 ]] || wrong "expected $2 and '$3', but got $code from: ${*:4}"
}

is_listed () { [[ $(on n1 cluster problems | tr -s ' \n' ' ') =~ $1 ]]; }
is_not_listed () { ! is_listed "$1"; }
state_is () { on n1 cluster backup list | grep -E "^$1 +$2 "; }
rows () { on "$1" mariadb -N -e 'select count(*) from wiki.pages'; }
in_vault () { on n3 env RESTIC_PASSWORD="$password" restic -r /srv/vault/wiki "$@"; }

open_lab backups 3 "$1"
"$lab" up 3 --tree "$tree"
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes
download_package cron-daemon-common
download_package cron
for node in n1 n2 n3; do
  on $node sh -c 'for name in cron-daemon-common cron; do dpkg --no-triggers --install /shared/${name}_*.deb >/dev/null; done'
done
on n3 systemctl start ssh
on n1 sh -ec 'useradd --system --user-group wiki; mkdir /srv/wiki /etc/wiki; echo "# mine" >/etc/wiki/wiki.conf
  echo first >/srv/wiki/index.html; echo odd >"/srv/wiki/a [1]*.png"; chown -R wiki: /srv/wiki
  printf "%s\n" [Service] User=wiki "ExecStart=/bin/busybox httpd -f -p 8001 -h /srv/wiki -c /etc/wiki/wiki.conf" \
    [Install] WantedBy=multi-user.target >/etc/systemd/system/wiki.service
  printf "%s\n" SECRET=x "17 3 * * * find /srv/wiki -name old" | crontab -u wiki -
  systemctl enable --now wiki cron mariadb
  mariadb -e "create database wiki; create table wiki.pages (number int); insert into wiki.pages values (1), (2)"
  systemctl restart mariadb'
on n1 cluster adopt wiki mariadb --address=10.77.1.101 --data=local --check=none --yes

step "refusals change nothing"
says n2 3 'has no backups' backup run wiki
says n2 5 'Schedule: use' backup set wiki --repository=$vault/wiki --schedule=often
says n2 5 'Keep: use' backup set wiki --repository=$vault/wiki --keep=daily=0
says n2 5 'cannot be in /srv/wiki' backup set wiki --repository=/srv/wiki/backups
says n2 0 'No snapshot of /var/lib/mysql is possible' backup set wiki --repository=$vault/wiki --plan
says n2 7 'cannot be created' backup set wiki --repository=sftp:10.77.1.3:/proc/none
state_is wiki none

step "one command, on another node, makes the first backup"
says n2 0 'shown only now: ([a-z0-9-]+)' backup set wiki --repository=$vault/wiki
password=${BASH_REMATCH[1]}
within 90 state_is wiki ok
within 30 is_listed 'cluster backup confirm wiki'
[[ $(on n1 sh -c 'cluster resource show wiki-backup; cluster config export; cluster events; journalctl') != *"$password"* ]] || wrong "the password is shown"
! on n2 cluster backup confirm wiki <<<wrong || wrong "a wrong password was confirmed"
on n2 cluster backup confirm wiki <<<"$password"
within 30 is_not_listed 'backup confirm'
on n1 cluster metrics | grep 'last.backup.at'

step "files"
says n2 0 'wiki\.[0-9a-f]{6} +complete' backup list wiki
says n2 0 '6 bytes.*/srv/wiki/index.html' backup files wiki /srv/wiki
says n2 7 'No complete backup is that old' backup restore wiki /srv/wiki/index.html --at=yesterday --to=/root/found
says n2 7 'does not have /srv/wiki/none' backup restore wiki /srv/wiki/none --to=/root/found
says n2 0 'Restored /root/found on n2' backup restore wiki '/srv/wiki/a [1]*.png' /etc/wiki --at=today --to=/root/found
[ "$(on n2 sh -c 'ls -A /root/found; cat /root/found/*.png /root/found/wiki/*')" = $'a [1]*.png\nwiki\nodd\n# mine' ] || wrong "other files"
says n2 7 'replaces no file' backup restore wiki /etc/wiki --to=/root/found
says n2 0 $'first\n.*group wiki.*ServiceName = wiki' backup exec wiki -- cat /srv/wiki/index.html /var/lib/cluster-backup/contents/group.conf
says n2 7 'code 3' backup exec wiki -- sh -c 'exit 3'

step "a rehearsal starts the database, and finds a damaged one"
server=$(process_of_service n1 mariadb)
says n2 0 'read its tables: /var/lib/mysql.*would take about' backup test wiki
on n1 cluster resource set wiki-backup Exclude=/var/lib/mysql/wiki/pages.ibd
says n2 0 'Saved the backup' backup run wiki
says n2 7 'does not work.*pages' backup test wiki
within 30 is_listed 'rehearsal of a restore has failed'
on n1 cluster resource set wiki-backup Exclude=
[ "$(process_of_service n1 mariadb)/$(rows n1)" = "$server/2" ] || wrong "the running server was touched"
[ "$(on n1 ls /var/lib/cluster-backup)" = contents ] || wrong "scratch space remains"

step "a repository that is away, full or has another password is a problem"
on n3 mv /srv/vault /srv/away
says n2 7 restic backup run wiki
within 30 is_listed 'last backup has failed'
on n3 sh -ec 'mkdir /srv/vault; mount -t tmpfs vault /srv/vault; cp -a /srv/away/wiki /srv/vault
  mount -o remount,size=$(($(du -sk /srv/vault | cut -f1) + 300))k /srv/vault'
on n1 dd if=/dev/urandom of=/srv/wiki/large bs=1M count=1 status=none
says n2 7 'restic' backup run wiki
on n3 sh -ec 'umount -l /srv/vault; rmdir /srv/vault; mv /srv/away /srv/vault'
on n1 cluster resource set wiki-backup Password=- <<<other
says n2 7 'wrong password' backup run wiki
on n1 cluster backup set wiki --password=- --keep=last=1 <<<"$password"
says n2 0 'Saved the backup' backup run wiki
within 30 is_not_listed 'last backup has failed'
[ "$(in_vault list snapshots --quiet | wc -l)" = 1 ] || wrong "old backups remain"

step "the whole group returns to its backup, and the later files are kept"
on n1 sh -ec 'echo second >/srv/wiki/index.html; mariadb -e "delete from wiki.pages"'
says n2 6 'Its present files are kept' backup restore wiki
says n2 0 'is online with the data' backup restore wiki --yes
[ "$(rows n1) $(on n1 sh -c 'cat /srv/wiki/index.html /srv/wiki.before-restore-*/index.html' | xargs)" = "2 first second" ] || wrong "other data"

step "replicated PostgreSQL is dumped on its primary"
on n1 cluster group create db --template=postgresql-replicated --set=address=10.77.1.102
on n1 cluster online db
on "$(owner_of n1 db)" runuser -u postgres -- psql -c 'create table numbers as select generate_series(1, 1000)'
says n1 5 'Only this node has that directory' backup set db --repository=/srv/vault
says n1 0 'Dump the database' backup set db --repository=$vault/db --schedule=*:*:0/20
within 90 on n1 sh -c '[ $(cluster backup list db --no-legend | wc -l) -ge 2 ]'
on n1 cluster backup set db --schedule=never
says n1 0 'read its tables: postgresql-' backup test db

step "a move neither waits for a backup nor hides that it was interrupted"
says n1 0 'your command' backup set db --command='sleep 600' --schedule=yearly
within 30 state_is db running
on n1 cluster move db "$([ "$(owner_of n1 db)" = n1 ] && echo n2 || echo n1)"
within 30 is_listed 'last backup has failed: It was interrupted'
on n1 cluster backup set db --command='grep -q numbers /var/lib/cluster-backup/contents/postgresql-*.sql'
says n1 0 'has made a backup' backup run db
says n1 0 'another tool' backup set db --external
within 30 state_is db external

step "after a fire, a new cluster needs the repository and its password"
"$lab" kill n1 n2
on n3 cluster create new --address=10.77.1.3
within 60 node_is n3 n3 up
on n3 sh -ec "echo $password >/root/password; systemctl start cron mariadb"
restore=(backup restore --repository=/srv/vault/wiki --password=@/root/password --yes)
says n3 5 'n3] useradd.* wiki' "${restore[@]}"
on n3 useradd --uid=4321 --user-group wiki
says n3 5 'add: --address=10.77.1.101' "${restore[@]}"
says n3 0 'is online with the data' "${restore[@]}" --address=10.77.1.103
[ "$(on n3 curl --noproxy '*' -fsS http://10.77.1.103:8001/) $(rows n3)" = "first 2" ] || wrong "other data"
[ "$(on n3 stat -c %u /srv/wiki/index.html)" = 4321 ] || wrong "the files have the old ID"
on n3 sh -c 'grep -A9 SECRET=x /etc/cron.d/wiki-service-1 | grep "17 3 \* \* \* wiki .*find /srv/wiki"'
says n3 0 'Saved the backup' backup run wiki
[ "$(on n3 cluster backup list wiki --no-legend | awk '{ print $4 }' | sort -u | wc -l)" = 2 ] || wrong "the old series was pruned"
