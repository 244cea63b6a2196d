#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The applications of the shipped templates, with the real programs of the distribution, on two booted machines: prepared as docs/templates.md says,
# made by their templates, used over their addresses, and used again on the other machine once the first has lost its power.
#
#   test-applications.sh BUILD_DIRECTORY
#
# Fails over templates: postgresql mariadb samba-share
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"

for program in pg_createcluster:postgresql mariadb-install-db:mariadb-server smbd:samba smbclient:smbclient; do
  PATH=$PATH:/usr/sbin command -v "${program%:*}" >/dev/null || { echo "needs ${program%:*}: apt-get install ${program#*:}"; exit 77; }
done
[ -x /usr/lib/ocf/resource.d/heartbeat/pgsql ] || { echo "needs OCF agents: apt-get install resource-agents"; exit 77; }
open_lab applications 2 "$1"
version=$(basename "$(find /usr/lib/postgresql -mindepth 1 -maxdepth 1 -name '[0-9]*' | sort -V | tail -n 1)")

# What the applications said of a failure
# shellcheck disable=SC2154
at_end ()
{
  local node

  [ "$code" = 0 ] || for node in n1 n2; do
    on $node journalctl --no-pager -o short-monotonic -n 40 -u 'postgresql@*' -u mariadb -u smbd || true
    on $node sh -c 'tail -n 20 /var/log/postgresql/*.log' || true
  done
}

# What is on this machine under these paths is the business of whoever works here: the nodes get servers without anything.
prepare_postgresql ()
{
  local node

  for node in n1 n2; do
    on $node sh -euc "rm -rf /etc/postgresql/* /var/lib/postgresql/*
      pg_createcluster $version main --start-conf manual -- --no-sync >/dev/null
      echo \"listen_addresses = '*'\" >>/etc/postgresql/$version/main/postgresql.conf
      echo 'host all all 10.77.1.0/24 trust' >>/etc/postgresql/$version/main/pg_hba.conf" &
  done
  wait
  on_disk postgresql 'cp -a /var/lib/postgresql/. /mnt'
}

prepare_mariadb ()
{
  local node

  for node in n1 n2; do
    on $node sh -euc "rm -rf /var/lib/mysql/*; printf '[mysqld]\nbind-address = *\n' >/etc/mysql/mariadb.conf.d/99-lab.cnf"
  done
  on n1 mariadb-install-db --user=mysql --skip-test-db --innodb-log-file-size=8M >/dev/null
  on_disk mariadb 'cp -a /var/lib/mysql/. /mnt'
}

prepare_samba ()
{
  local node

  for node in n1 n2; do
    on $node useradd --no-create-home anna
    on $node sh -c 'cat >/etc/samba/smb.conf' <<'S'
[global]
  netbios name = FILES
  private dir = /srv/files/private
  state directory = /srv/files/state
[texts]
  path = /srv/files/texts
  read only = no
S
  done
  on_disk samba 'mkdir --mode 700 /mnt/private; mkdir /mnt/state; mkdir --mode 1777 /mnt/texts'
}

remove ()
{
  on n1 cluster group offline "$1" --wait
  on n1 cluster group delete "$1" --destroy --yes
}

ask_postgresql () { on "$1" psql --host 10.77.1.101 --username postgres --tuples-only --no-align --command "$2"; }
ask_mariadb () { on "$1" mariadb --host 10.77.1.102 --user anna --password=secret --skip-column-names --execute "$2"; }
ask_samba () { on "$1" smbclient //10.77.1.103/texts --user anna%secret --command "$2"; }
read_samba () { ask_samba "$1" 'get letter /tmp/letter' >/dev/null && on "$1" cat /tmp/letter; }
has_data () { [ "$(ask_postgresql "$1" 'select word from t')$(ask_mariadb "$1" 'select word from shop.t')$(read_samba "$1")" = onetwothree ]; }

step "two machines; what docs/templates.md says is to be prepared"
"$lab" up 2 --tree "$tree"
preparations=()
for what in postgresql mariadb samba; do
  prepare_$what &
  preparations+=($!)
done
make_cluster 2
for process in "${preparations[@]}"; do
  wait "$process" || wrong "something was not prepared"
done

step "databases started by OCF agents take what is written"
make db postgresql postgresql /var/lib/postgresql --set=address=10.77.1.101 --set=version="$version" --set=way=agent &
make shop mariadb mariadb /var/lib/mysql --set=address=10.77.1.102 --set=way=agent
wait $!
ask_postgresql n2 "create table t (word text); insert into t values ('one')"
on n1 mariadb --execute "create database shop; create table shop.t (word text); insert into shop.t values ('two');
  grant select on shop.* to anna identified by 'secret'"
remove db
remove shop

step "databases and Samba started by systemd"
make db postgresql postgresql /var/lib/postgresql --set=address=10.77.1.101 --set=version="$version" &
make shop mariadb mariadb /var/lib/mysql --set=address=10.77.1.102 &
make files samba-share samba /srv/files --set=address=10.77.1.103
wait
on n1 cluster resource accept files-server data:/var/lib/samba data:/var/cache/samba
on n1 sh -c 'printf "secret\nsecret\n" | smbpasswd -s -a anna; printf three >/tmp/letter'
ask_samba n1 'put /tmp/letter letter'
has_data n2 || wrong "n2 does not read what was written"

step "a move to where a server was started without the disk: it would destroy what is on it, so the group comes back"
on n1 cluster resource set db-server OnStrayCopy=ignore # or the cluster would stop that server at once
on n2 systemd-run --scope pg_ctlcluster --skip-systemctl-redirect "$version" main start
! on n1 cluster move db n2 --wait || wrong "the disk was mounted over the files of a server that runs"
within 30 group_is n1 db online n1
on n1 cluster events --since 1min | grep 'postgres.*is already running' >/dev/null || wrong "nobody says what uses the folder"
on n2 pg_ctlcluster --skip-systemctl-redirect "$version" main stop
on n1 cluster resource set db-server OnStrayCopy=stop
has_data n2 || wrong "something is lost"

step "n1 loses its power: n2 has it all"
take_over db shop files
has_data n2 || wrong "after the power cut n2 does not read what was written"
step "done"
