#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
#   record-units.sh INSTALLED-TREE tests/compat/X.Y
#
# Records an adopted group and the runs of three timers, on a lab node with the binaries of a release. It needs root.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")/../lab
# shellcheck source=tests/compat/units.sh
. "$here/../compat/units.sh"
need_lab
export CLUSTER_LAB=record-$$
target=$2/units
trap '"$lab" down' EXIT

# unit NAME LINE...
unit () { printf '%s\n' "${@:2}" | tee "$target/system/$1" | on n1 tee "/etc/systemd/system/$1" >/dev/null; }

# adopt_timer NAME CALENDAR COMMAND
adopt_timer ()
{
  unit "$1.service" '[Service]' Type=oneshot "ExecStart=$3"
  unit "$1.timer" '[Timer]' "OnCalendar=$2" Persistent=true '[Install]' WantedBy=timers.target
  on n1 systemctl enable --now "$1.timer"
  on n1 cluster adopt "$1.timer" --data=none --harmless-copies --yes
}

mkdir -p "$target/system"
boot_alone "$1"
unit shop.service '[Service]' 'ExecStart=/bin/busybox httpd -f -p 8001 -h /etc/systemd/system' '[Install]' WantedBy=multi-user.target
on n1 systemctl enable --now shop
on n1 cluster adopt shop --check=http://:8001/shop.service --data=none --harmless-copies --yes

adopt_timer failing 2126-01-01 /bin/false
on n1 cluster resource control failing-timer run-job
within 60 has_run "has failed"
list_runs >"$target/runs.txt"

due=$(date --date '60 seconds' +%s)
adopt_timer overdue "@$due" "/bin/sh -c 'echo run >>/shared/overdue'"
within 30 has_run "$(on n1 date --date "@$due" '+%F %T')"
on n1 cluster offline overdue
on n1 test ! -e /shared/overdue

adopt_timer endless 2126-01-02 '/bin/sleep infinity'
on n1 cluster resource control endless-timer run-job
within 60 on n1 pgrep --full '^/bin/sleep infinity'

on n1 cluster config export --format=3 >"$target/export-3.txt"
# This is the state after a power cut, with the write-ahead log merged into the database.
on n1 systemctl kill --signal=STOP clusterd
on n1 tar -C /var/lib/cluster -c cluster.{db,db-wal,mark} | tar -C "$target" -x --no-same-owner
/usr/bin/python3 -c 'import sqlite3, sys; db = sqlite3.connect(sys.argv[1]); db.execute("PRAGMA wal_checkpoint"); db.close()' "$target/cluster.db"
