#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Follows the manual's procedures for pgBackRest: archiving across a switchover and a failover while the archive hangs,
# a replica from a backup, a restore to a point in time, and a timer that follows the primary.
#
#   test-postgresql-backup.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
command -v pgbackrest >/dev/null || { echo "needs pgbackrest: apt-get install pgbackrest"; exit 77; }
open_lab pg-backup 2 "$1"
# shellcheck source=tests/lab/database-pair.sh
. "$here/database-pair.sh"

backrest () { as_postgres "$1" pgbackrest --stanza=db "${@:2}"; }
# finish_segment NODE: sets segment to the one with the last rows.
finish_segment () { segment=$(sql "$1" "SELECT pg_walfile_name(pg_switch_wal())"); }
is_archived () { [ -n "$(find "$shared/repo" -name "$1-*")" ]; }
count_backups () { grep -c backup-archive-start "$shared/repo/backup/db/backup.info"; }
has_backups () { [ "$(count_backups)" = "$backups" ] && [ "$(on "$1" systemctl show -P ActiveState backup.service)" = inactive ]; }
# expect_backup NODE: it has the timer, and takes one more backup.
expect_backup ()
{
  backups=$((backups + 1))
  within 120 has_backups "$1"
  on "$1" systemctl is-active backup.timer
}

step "archiving is turned on, and a backup is taken"
boot_pair
find_instance
install -d -m 777 "$shared/repo"
for node in n1 n2; do
  printf '[global]\nrepo1-path=/shared/repo\nstart-fast=y\ncompress-type=lz4\n[db]\npg1-path=%s\n' "$data" | on $node tee /etc/pgbackrest.conf
  on $node install -d -o postgres /var/log/pgbackrest
done
on n1 pg_ctlcluster "$version" main start
sql n1 "CREATE TABLE t (n int)"
create_group db postgresql-replicated "$address"
on n1 cluster online db
on n1 cluster resource set db-server Settings.archive_mode=on \
  'Settings.archive_command=while [ -e /shared/away ]; do sleep 1; done; pgbackrest --stanza=db archive-push %p'
on n1 cluster resource restart db-server
await_pair n2
backrest n2 stanza-create
backrest n2 backup

step "a switchover does not wait for the archive, and leaves no gap in it"
touch "$shared/away"
add_rows n2
finish_segment n2
switch_to n1
rm "$shared/away"
within 120 is_archived "$segment"

step "neither does a failover"
backrest n1 check
touch "$shared/away"
add_rows n1
finish_segment n1
add_rows n1
cut_power n1
within 120 has_new_primary n2 n1
rm "$shared/away"
within 120 is_archived "$segment"
"$lab" start n1
expect_rows n2

step "a replica is seeded from the backup"
delete_set_aside
on n1 cluster node drain n1
backrest n1 restore --delta --type=standby
on n1 cluster node resume n1
within 120 streams_to n2 1
expect_rows n2
! has_set_aside n1 || wrong "the backup was not used"

step "the whole database is restored to the moment before a mistake, after an attempt with a wrong time"
add_rows n2
when=$(sql n2 "SELECT now()")
sql n2 "DELETE FROM t"
on n1 cluster offline db
backrest n1 restore --delta --type=time --target="$(date -u -d tomorrow "+%F %T+00")"
on n1 cluster resource control db-server force-promote node=n1
on n1 cluster online db --no-wait
within 120 explains n1 "n1 is set up to recover from a backup"
on n1 cluster offline db
backrest n1 restore --delta --type=time --target="$when"
on n1 cluster resource control db-server force-promote node=n1
on n1 cluster online db
expect_rows n1
has_set_aside n2 || wrong "the data from before the restore was not kept"
add_rows n1
switch_to n2
expect_rows n2
backrest n2 check

step "the manual's timer takes backups on the primary, also after a switchover and a failover"
manual=$here/../../docs/scheduled-jobs.md
awk -v to="$shared" '/^[^ ]/ { file = "" } sub("^    # /etc/systemd/system", "") { file = to $0; next } file { print substr($0, 5) >file }' "$manual"
for node in n1 n2; do on $node cp /shared/backup.{service,timer} /etc/systemd/system; done
backups=$(count_backups)
on n2 sh -exc "$(sed -n '/^Then, on the primary/,/run-job/s/^    //p' "$manual" | sed '/cluster adopt/s/$/ --yes/')"
expect_backup n2
switch_to n1
within 60 on n1 cluster resource control backup-timer run-job
expect_backup n1
! on n2 systemctl is-active backup.timer || wrong "the replica still has the timer"
cut_power n1
within 120 has_new_primary n2 n1
within 60 on n2 cluster resource control backup-timer run-job
expect_backup n2
