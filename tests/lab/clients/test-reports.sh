#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests what one node shows about another: the figures and degradations of the databases, logs, and a loss of quorum.
#
#   test-reports.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in pg_ctlcluster redis-server; do
  command -v $program >/dev/null || { echo "needs $program: apt-get install postgresql redis-server"; exit 77; }
done
open_lab reports 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

# says PATTERN COMMAND...: the output of a cluster command on n1 has a line that matches.
says () { grep -E -- "$1" <<<"$(on n1 cluster "${@:2}" 2>&1)"; }
has_figure () { says "resource=\"$1-server\",node=\"$2\",figure=\"$3\"} $4" metrics; }
is_degraded () { says "node=\"$1\",key=\"$2\"" metrics; }
is_healthy () { ! says '^cluster_resource_degraded' metrics; }
# Clients still reach the virtual IP address. Otherwise, the database would fail over.
firewall () { on n1 iptables "$1" INPUT ! -i lo ! -d 10.77.1.100 -p tcp --dport 5432 -j REJECT --reject-with tcp-reset; }

step "new databases stream without lag and are not degraded"
boot_pair
find_instance
on n1 pg_ctlcluster "$version" main start
within 30 sql n1 "CREATE TABLE t (n int)"
configure n1 "logging_collector = on" "archive_mode = on" "archive_command = 'test ! -e /srv/full'"
create_group db postgresql-replicated 10.77.1.100
create_group cache redis-replicated 10.77.1.101 --set=accept-loss=yes --set=anonymous=yes
on n1 cluster online db cache
await_pair n1
within 60 has_figure cache 'n[12]' lag-bytes '0$'
within 60 has_figure cache 'n[12]' replicas '1$'
within 30 has_figure db n2 lag-seconds '0$'
within 30 says 'n2: replica, streaming, synchronous, lag 0.*position 0/' status
within 30 is_healthy
on n1 cluster offline cache

step "a paused replay lags"
sql n2 "SELECT pg_wal_replay_pause()"
add_rows n1
within 30 has_figure db n2 lag-bytes '[1-9]'
within 30 has_figure db n2 lag-seconds '[1-9]'
within 30 is_degraded n2 replay-paused
sql n2 "SELECT pg_wal_replay_resume()"
within 30 has_figure db n2 lag-seconds '0$'

step "a database's commits do not wait for a replica"
sql n1 "ALTER DATABASE template1 SET synchronous_commit = off; ALTER ROLE ALL SET synchronous_commit = on"
within 30 is_degraded n1 asynchronous-commits
within 30 says 'psql: ALTER DATABASE template1 RESET synchronous_commit;$' problems
sql n1 "ALTER DATABASE template1 RESET synchronous_commit; ALTER ROLE ALL RESET synchronous_commit"
within 30 is_healthy

step "the connection slots run out"
on n1 systemd-run --unit=crowd --uid=postgres sh -c "echo '\\sleep 600 s' | pgbench -n -c 95 -f -"
within 60 is_degraded n1 connections-full
on n1 systemctl kill --signal=KILL crowd

step "a disconnected replica shows the error and no lag"
firewall -A
add_rows n1
within 60 is_degraded n1 no-replica
within 60 is_degraded n2 not-replicating
says 'n2: replica, disconnected.*5432' status
! has_figure db n2 lag-bytes '' || wrong "the lag of a disconnected replica is shown"
firewall -D
within 90 is_healthy

step "a failing archiver and a pending restart"
on n1 touch /srv/full
add_rows n1
sql n1 "SELECT pg_switch_wal()"
configure n2 "shared_buffers = 20MB"
sql n2 "SELECT pg_reload_conf()"
within 30 is_degraded n1 archiver
within 30 is_degraded n2 pending-restart
on n1 rm /srv/full

step "a rebuild shows its progress and the data that it sets aside"
on n2 sh -ec "cd /usr/lib/postgresql/$version/bin; mv pg_basebackup slow
  printf '#!/bin/sh\nexec %s --max-rate=2M \"\$@\"\n' \$PWD/slow >pg_basebackup; chmod +x pg_basebackup"
on n1 cluster resource control db-server rebuild node=n2
within 60 has_figure db n2 copy-progress '0\.'
within 90 is_degraded n2 set-aside
delete_set_aside
within 120 is_healthy

step "the log can be followed from another node, but not by everyone"
on n1 cluster group create app
on n1 cluster resource create ticker --group=app --type=generic-application \
  "CommandLine=sh -c 'for i in \$(seq 9999); do echo tick \$i; sleep 0.2; done'"
on n1 cluster move app n2
on n1 cluster online app
on n1 sh -c 'cluster resource log ticker -f | grep -m 30 -o "tick [0-9]*$"' | diff - <(seq -f 'tick %g' 30)
! on n1 runuser -u nobody -- cluster resource log ticker || wrong "anybody can read the log"

step "a log says that it is cut, and has neither secrets nor the lines of other users"
on n1 sh -c 'cat >/etc/systemd/system/shop.service; systemctl daemon-reload' <<'UNIT'
[Service]
ExecStart=sh -c 'echo the-cause; seq 1000; echo known Hunter1, unknown amqp://a:Hunter2@mq; exec sleep infinity'
UNIT
on n1 cluster group create shop
on n1 cluster resource create shop-unit --group=shop --type=generic-service ServiceName=shop 'CheckCommand=true --password=Hunter1'
on n1 cluster move shop n1
on n1 cluster online shop
within 30 says 'known \*\*\*, unknown amqp://a:\*\*\*@mq' resource log shop-unit
earlier=$(on n1 cluster resource log shop-unit 2>&1 | sed -n 's/^Earlier lines were left out.*: //p')
says the-cause resource log shop-unit "$earlier" -n 2000
says '"truncated" *: *true' resource log shop-unit --json >/dev/null
printf 'MESSAGE=forged\nSYSLOG_IDENTIFIER=cluster-resource-monitor\nCLUSTER_RESOURCE_ID=%s\n' "$(on n1 cluster -g Id resource show shop-unit)" |
  on n1 runuser -u nobody -- logger --journald
within 30 on n1 journalctl --grep forged
! says forged resource log shop-unit || wrong "another user's line is in the resource's log"
! says forged log n1 || wrong "another user's line is in the node's log"

step "a unit's lines show neither a former secret nor one that may be in a file"
on n1 cluster resource set shop-unit CheckCommand=true
says 'known \*\*\*, unknown' resource log shop-unit
on n1 sh -c 'echo true --password=Hunter3 | install -D -m 600 /dev/stdin /etc/cluster/secrets.d/check'
on n1 cluster resource set shop-unit CheckCommand=secret:check
on n1 sed -i s/Hunter1/Hunter3/ /etc/systemd/system/shop.service
on n1 systemctl daemon-reload
on n1 cluster resource restart shop-unit
within 30 on n1 journalctl --unit shop --grep 'known Hunter3'
for command in secret:check true; do
  on n1 cluster resource set shop-unit CheckCommand=$command
  says 'journalctl -u shop' resource log shop-unit
  says 'Started' resource log shop-unit
  ! says Hunter resource log shop-unit || wrong "the log shows the secret of a file"
done
on n1 cluster offline shop

step "a failure keeps the server's own error"
on n2 sh -c "echo nonsense >>$etc/pg_hba.conf; kill -QUIT \$(sed -n 1p $data/postmaster.pid)"
within 60 says 'FATAL.*pg_hba.conf' resource log db-server
says 'resource-failed.*n2' events db-server
says db-server database list / -r --values
! says FATAL database list / -r --values || wrong "the database shows log lines"

step "the lines outlast their node, and the loss of quorum outlasts the service"
"$lab" kill n2
within 60 on n1 sh -c 'test -s /var/lib/cluster*/quorum-lost'
says 'FATAL.*pg_hba.conf' resource log db-server --node n2
says 'n2.*unreachable' log n2
says 'no quorum .*votes\)  revision' status
on n1 systemctl kill --signal=KILL clusterd
"$lab" start n2
within 120 says 'quorum-lost.*Unreachable: n2' events
says quorum-regained events
