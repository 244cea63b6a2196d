#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Backs up MariaDB and SQLite on a node's own disk, PostgreSQL and Redis on a shared disk, and a replicated PostgreSQL,
# to an SFTP server. That server then becomes a new cluster, and restores them. tests/vm has the snapshots of volumes.
#
#   test-backups.sh BUILD_DIRECTORY
# shellcheck disable=SC2016 # the nodes expand their scripts
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in busybox curl mariadbd pg_lsclusters redis-server restic setfacl sqlite3 sshd; do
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

declare -A acknowledged
client_of ()
{
  case $1 in
    mariadb) echo mariadb -N --unbuffered wiki ;;
    wal | journal) echo "runuser -u wiki -- sqlite3 -cmd '.timeout 30000' /srv/wiki/$1\\[1].db" ;;
    shop) echo runuser -u postgres -- psql -XAtq --port=5433 ;;
    db) echo runuser -u postgres -- psql -XAtq --port=5432 ;;
    redis) echo redis-cli -s /run/cache/socket ;;
  esac
}
last_row () { on "$1" tail -n 1 "/run/rows/$2"; }

# save_while_writing GROUP NAME...: makes a backup while a client of each of these databases commits rows.
save_while_writing ()
{
  local node name statement last

  node=$(owner_of n1 "$1")
  for name in "${@:2}"; do
    statement='insert into numbers values (@); select @;'
    [ "$name" != redis ] || statement='rpush numbers @'
    on "$node" sh -c "systemd-run --quiet --unit=rows-$name /shared/commit-rows.sh $name '$statement' $(client_of "$name")"
  done
  for name in "${@:2}"; do
    within 30 on "$node" grep '^20 ' "/run/rows/$name"
    acknowledged[$name]=$(last_row "$node" "$name" | cut -d' ' -f1)
  done
  says n1 0 'Saved the backup' backup run "$1"
  for name in "${@:2}"; do
    on "$node" systemctl is-active --quiet "rows-$name" || wrong "the client of $name has failed"
    on "$node" systemctl stop "rows-$name"
    last=$(last_row "$node" "$name")
    echo "$name: rows ${acknowledged[$name]} to ${last% *} during the backup, and the longest wait was ${last#* } ms"
  done
}

# has_rows NODE NAME...: each database has all rows that were acknowledged before its backup began.
has_rows ()
{
  local name query found

  for name in "${@:2}"; do
    query="select count(distinct n) from numbers where n <= ${acknowledged[$name]};"
    [ "$name" != redis ] || query="lindex numbers $((acknowledged[$name] - 1))"
    found=$(on "$1" sh -c "$(client_of "$name")" <<<"$query")
    [ "$found" = "${acknowledged[$name]}" ] || wrong "$name has $found of ${acknowledged[$name]} rows"
  done
}

open_lab backups 3 "$1"
"$lab" up 3 --tree "$tree"
make_cluster 2
on n1 cluster cluster set Detection=relaxed --yes
cp "$here/../backups/commit-rows.sh" "$shared"
download_package cron-daemon-common
download_package cron
install_cron () { on "$1" sh -c 'for name in cron-daemon-common cron; do dpkg --no-triggers --install /shared/${name}_*.deb >/dev/null; done'; }
install_cron n1
install_cron n2
on n3 systemctl start ssh
on n1 sh -ec 'useradd --system --user-group wiki; mkdir /srv/wiki /etc/wiki; echo "# mine" >/etc/wiki/wiki.conf
  echo first >/srv/wiki/index.html; echo odd >"/srv/wiki/a [1]*.png"; chown -R wiki: /srv/wiki
  printf "%s\n" [Service] User=wiki "ExecStart=/bin/busybox httpd -f -p 8001 -h /srv/wiki -c /etc/wiki/wiki.conf" \
    [Install] WantedBy=multi-user.target >/etc/systemd/system/wiki.service
  echo "# tidy" | install /dev/stdin /usr/local/bin/wiki-tidy
  groupadd --gid=3002 hr; useradd --uid=3001 --no-user-group anna; install -d -o anna /srv/wiki/staff
  setfacl -m g:hr:rwx,d:g:hr:rwx,u:3003:r /srv/wiki/staff
  printf "%s\n" SECRET=x "17 3 * * * find /srv/wiki -name old | /usr/local/bin/wiki-tidy" | crontab -u wiki -
  systemctl enable --now wiki cron mariadb
  mariadb -e "create database wiki; create table wiki.pages (number int); insert into wiki.pages values (1), (2)"
  mariadb wiki -e "create table numbers (n int primary key); create user editor identified by \"pen\"; grant all on wiki.* to editor;
    create view few as select * from pages; create procedure one () select 1; create event nightly on schedule every 1 day do select 1"
  for mode in wal journal; do runuser -u wiki -- sqlite3 "/srv/wiki/$mode[1].db" "create table numbers (n int)"; done
  runuser -u wiki -- sqlite3 "/srv/wiki/wal[1].db" "pragma journal_mode = wal"
  systemctl stop mariadb; tar -C /var/lib/mysql -cSf /root/idle.tar .; echo kept >/var/lib/mysql/notes; systemctl start mariadb'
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
on n1 sh -ec 'mkdir /srv/idle; tar -C /srv/idle -xf /root/idle.tar'
on n1 cluster resource set wiki-backup Paths=/srv/idle Exclude=/srv/idle/wiki/pages.ibd
says n2 0 'Saved the backup' backup run wiki
says n2 7 'does not work.*pages' backup test wiki
within 30 is_listed 'rehearsal of a restore has failed'
on n1 cluster resource set wiki-backup Paths= 'Exclude=*.sql'
on n1 rm -r /srv/idle
[ "$(process_of_service n1 mariadb)/$(rows n1)" = "$server/2" ] || wrong "the running server was touched"
[ "$(on n1 ls /var/lib/cluster-backup)" = contents ] || wrong "scratch space remains"

# A stand-in for diff writes to it before each comparison with its copy.
step "a database that is too busy for a copy fails the backup"
on n1 sh -ec 'mkdir /srv/wiki/level; cd /srv/wiki/level; touch CURRENT LOCK
  echo "echo row >>/srv/wiki/level/CURRENT; exec /usr/bin/diff \"\$@\"" | sed "1i #!/bin/sh" | install /dev/stdin /usr/local/bin/diff'
says n2 7 '/srv/wiki/level has changed while it was saved' backup exec wiki -- true
on n1 rm -r /srv/wiki/level /usr/local/bin/diff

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
# The last good backup had /srv/idle, so this one has shrunk.
says n2 0 'Saved the backup' backup run wiki
is_listed 'no old backup is removed' || wrong "the loss is no problem"
[ "$(in_vault list snapshots --quiet | wc -l)" -gt 2 ] || wrong "old backups were removed"
save_while_writing wiki mariadb wal journal
within 30 is_not_listed 'last backup has failed'
[ "$(in_vault list snapshots --quiet | wc -l)" = 1 ] || wrong "old backups remain"

step "the whole group returns to its backup, and the later files are kept"
on n1 sh -ec 'echo second >/srv/wiki/index.html; mariadb -e "delete from wiki.pages; delete from wiki.numbers"'
says n2 6 'Its present files are kept' backup restore wiki
says n2 0 'is online with the data' backup restore wiki --yes
[ "$(rows n1) $(on n1 sh -c 'cat /srv/wiki/index.html /srv/wiki.before-cluster-restore-*/index.html' | xargs)" = "2 first second" ] || wrong "other data"
has_rows n1 mariadb wal journal
[ "$(on n1 sh -c 'cat /var/lib/mysql/notes; mariadb -N -ueditor -ppen wiki -e "select count(*) from few; call one;
  select event_name from information_schema.events"' | xargs)" = "kept 2 1 nightly" ] || wrong "the dump lacks something"

step "PostgreSQL and Redis on a shared disk are copied online, and restored onto it"
mkfs.ext4 -q "$shared/shop.img" 400M
device=/dev/$("$here/share-disk.sh" shop /srv/shop.disk)
# A node has only the loop devices that existed when it booted.
for node in n1 n2 n3; do on $node sh -c "[ -e $device ] || cp --archive /srv/shop.disk $device; mkdir /srv/shop"; done
version=$(on n1 pg_lsclusters --no-header | awk '{ print $1; exit }')
on n1 sh -ec 'mount $1 /srv/shop; install -d -o redis /srv/shop/cache; install -d -o postgres /srv/shop/space
  pg_createcluster $2 shop --port=5433 --datadir=/srv/shop/data --start-conf=manual -- --no-sync >/dev/null; umount /srv/shop
  printf "%s\n" [Service] User=redis Type=notify RuntimeDirectory=cache \
    "ExecStart=/usr/bin/redis-server --supervised systemd --port 0 --unixsocket /run/cache/socket --dir /srv/shop/cache --appendonly yes" \
    >/etc/systemd/system/cache.service
  systemctl daemon-reload; cluster group create shop; cluster move shop n1
  cluster resource create shop-files --group shop --type file-system Device=$1 FileSystemType=ext4 MountPoint=/srv/shop
  cluster resource create shop-server --group shop --type generic-service ServiceName=postgresql@$2-shop
  cluster resource create shop-cache --group shop --type generic-service ServiceName=cache
  cluster resource set shop-server ConfigurationPaths=/etc/postgresql/$2/shop
  cluster resource set shop-cache ConfigurationPaths=/etc/systemd/system/cache.service
  for name in server cache; do cluster resource depend shop-$name shop-files; done
  cluster online shop' - "$device" "$version"
on n1 sh -c "$(client_of shop)" <<<"create tablespace space location '/srv/shop/space'; create table numbers (n int) tablespace space;"
on n1 cluster backup set shop --repository=$vault/shop --schedule=never --password=- <<<"$password"
save_while_writing shop shop redis
says n1 0 'read its tables: /srv/shop/data' backup test shop
on n1 sh -c "echo later >/srv/shop/later; $(client_of shop) -c 'drop table numbers'; $(client_of redis) flushall"
says n1 0 'is online with the data' backup restore shop --yes
has_rows n1 shop redis
on n1 sh -ec '[ ! -e /srv/shop/later ]; grep later /srv/shop.before-cluster-restore-*/later; cluster offline shop'

step "replicated PostgreSQL is dumped on its primary"
on n1 cluster group create db --template=postgresql-replicated --set=address=10.77.1.102
on n1 cluster online db
on "$(owner_of n1 db)" runuser -u postgres -- psql -c 'create table numbers (n int)'
says n1 5 'Only this node has that directory' backup set db --repository=/srv/vault
on n1 sh -c "echo $password >/root/password"
says n1 0 'Dump the database' backup set db --repository=$vault/db --schedule=*:*:0/20 --password=@/root/password
within 90 on n1 sh -c '[ $(cluster backup list db --no-legend | wc -l) -ge 2 ]'
on n1 cluster backup set db --schedule=never
save_while_writing db db
says n1 0 'read its tables: postgresql-' backup test db

step "its restore loads the dump, and each node keeps its data"
on "$(owner_of n1 db)" sh -c "$(client_of db) -c 'delete from numbers'"
kept () { on "$1" sh -c "find /var/lib/postgresql/$version -maxdepth 1 -name 'main.*' | wc -l"; }
expected="$(($(kept n1) + 1)) $(($(kept n2) + 1))"
says n1 0 'is online with the data' backup restore db --yes
within 120 on n1 sh -c 'cluster status | grep "1 usable replica"'
is_not_listed 'before-cluster-restore' || wrong "the kept files count as the application's data"
has_rows n1 db
has_rows n2 db
[ "$(kept n1) $(kept n2)" = "$expected" ] || wrong "a node has not kept its data"

step "the database of another group is loaded with the command that the plan gives"
on n1 sh -ec 'cluster group depend wiki db; cluster backup set wiki --keep=last=2; cluster backup run wiki'
says n1 0 'run on that primary: (cluster backup restore .*psql <[^[:space:]]*)' backup restore wiki --plan
command=$(tr -s ' \n' ' ' <<<"${BASH_REMATCH[1]}")
on "$(owner_of n1 db)" sh -ec "$(client_of db) -c 'drop table numbers'; $command"
has_rows "$(owner_of n1 db)" db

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
on n3 sh -ec "echo $password >/root/password; systemctl start mariadb"
on n3 sh -ec 'groupadd --gid=3002 guests; for id in 3001 3003; do useradd --uid=$id --gid=guests guest$id; done
  echo "# other" >/usr/local/bin/wiki-tidy; echo "# new" >>/etc/mysql/mariadb.cnf'
access () { on n3 getfacl -pE "$1" | grep -E 'owner|^[a-z:]+:[a-z0-9]+:' | grep -v '::' | xargs; }
restore=(backup restore --repository=/srv/vault/wiki --password=@/root/password --yes)
says n3 0 'user:anna of the backup is no account here' "${restore[@]:0:2}" wiki /srv/wiki/staff "${restore[@]:2}" --to=/root/found
[ "$(access /root/found/staff)" = "# owner: 60579 user:60580:r-- group:60578:rwx default:group:60578:rwx" ] || wrong "a stranger has the files"
says n3 5 'n3] apt install cron' "${restore[@]}"
install_cron n3
on n3 sh -ec 'systemctl start cron; useradd --uid=4321 --user-group wiki'
says n3 5 'n3] (groupadd[^;]*hr;.*useradd.*anna)' "${restore[@]}" --plan
on n3 sh -ec "$(tr -s ' \n' ' ' <<<"${BASH_REMATCH[1]}")"
says n3 5 'add: --address=10.77.1.101' "${restore[@]}"
says n3 0 'Replace [^“]*/usr/local/bin/wiki-tidy.*present files' "${restore[@]}" --address=10.77.1.103 --plan
says n3 0 'is online with the data' "${restore[@]}" --address=10.77.1.103
[ "$(access /srv/wiki/staff)" = "# owner: anna user:60578:r-- group:hr:rwx default:group:hr:rwx" ] || wrong "a stranger has the files"
[ "$(on n3 sh -c 'cat /usr/local/bin/wiki-tidy /var/backups/cluster/before-restore-*/usr/local/bin/wiki-tidy
  tail -n 1 /etc/mysql/mariadb.cnf' | xargs)" = "# tidy # other # new" ] || wrong "other programs or packaged files"
[ "$(on n3 curl --noproxy '*' -fsS http://10.77.1.103:8001/) $(rows n3)" = "first 2" ] || wrong "other data"
[ "$(on n3 stat -c %u /srv/wiki/index.html)" = 4321 ] || wrong "the files have the old ID"
on n3 sh -c 'grep -A9 SECRET=x /etc/cron.d/wiki-service-1 | grep "17 3 \* \* \* wiki .*find /srv/wiki"'
says n3 0 'Saved the backup' backup run wiki
[ "$(on n3 cluster backup list wiki --no-legend | awk '{ print $4 }' | sort -u | wc -l)" = 2 ] || wrong "the old series was pruned"
has_rows n3 mariadb wal journal

step "it fills a disk only if that is empty, and loads the dump of a replicated database"
restore=(backup restore --repository=/srv/vault/shop --password=@/root/password --yes)
says n3 7 'has files, which may be newer.*cluster backup restore shop' "${restore[@]}"
on n3 sh -ec "[ ! -e /srv/shop.before-cluster-restore-* ]; cluster offline shop; cluster group delete shop --destroy --yes; mkfs.ext4 -qF $device"
says n3 0 'is online with the data' "${restore[@]}"
has_rows n3 shop redis
says n3 0 'is online with the data' backup restore --repository=/srv/vault/db --password=@/root/password --address=10.77.1.104 --yes
has_rows n3 db
