#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests units during an upgrade from release 0.4. A job that ran on an old node is not repeated, and a service in an old
# monitor is handed back only after a restart.
#
#   test-upgrade-jobs.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
need_lab
released=$("$here/../compat/build-release.sh" 964f8096)
open_lab upgrade-jobs 3 "$1"

has_run_on () { [ "$(xargs <"$shared/runs")" = "$1" ]; }
shows () { [[ $(on n1 cluster "$1") == *"$2"* ]]; }
pid_of_app () { on n1 systemctl show -P MainPID app; }

# start_on_n1 GROUP UNIT
start_on_n1 ()
{
  on n1 sh -ec "cluster group create $1 --template=service --set=unit=$2; cluster move $1 n1; cluster online $1"
}

"$lab" up 3 --tree "$released"
make_cluster 3
on n1 cluster cluster set Detection=relaxed --yes
printf '%s\n' '[Service]' 'ExecStart=/bin/sleep infinity' >"$shared/app.service"
printf '%s\n' '[Service]' Type=oneshot 'ExecStart=/bin/sh -c "echo %H >>/shared/runs"' >"$shared/job.service"
printf '%s\n' '[Timer]' AccuracySec=1ms OnActiveSec=20 OnUnitActiveSec=1d >"$shared/job.timer"
for node in n1 n2 n3; do on $node cp /shared/{app.service,job.service,job.timer} /etc/systemd/system; done
start_on_n1 app app.service
pid=$(pid_of_app)
upgrade_node n1

step "a timer goes to an old node and back, and its job runs once"
start_on_n1 job job.timer
within 30 shows status next-run
on n1 cluster move job n2
within 60 has_run_on n2
on n1 cluster move job n1
within 60 shows problems "earlier release record no runs"
within 60 on n1 journalctl --unit job.service --grep exec-condition
has_run_on n2

step "when all nodes are upgraded, a run is made up for again, also at the old level"
upgrade_node n2
upgrade_node n3
on n1 cluster offline job
due=$(date --date '20 seconds' +%s)
on n1 sh -ec "printf '[Timer]\nOnCalendar=@$due\n' >/etc/systemd/system/job.timer; systemctl daemon-reload; cluster online job"
within 30 shows status "$(on n1 date --date "@$due" '+%F %T')"
on n1 cluster offline job
is_overdue () { [ "$(date +%s)" -gt "$due" ]; }
within 30 is_overdue
on n1 cluster online job
within 60 has_run_on "n2 n1"

step "the hand-back of a service in an old monitor is refused, and changes nothing"
within 60 on n1 cluster cluster raise-level --yes
said=$(on n1 cluster group delete app --keep-running --yes 2>&1) && wrong "it was handed back"
[[ $said == *"restart or move it once"* ]] || wrong "the refusal has no remedy: $said"
group_is n1 app online n1
! shows status maintenance || wrong "the group was left in maintenance mode"
[ "$(pid_of_app)" = "$pid" ]

step "after a restart, it is handed back"
on n1 cluster resource restart app-service --yes
pid=$(pid_of_app)
on n1 cluster group delete app --keep-running --yes
on n1 systemctl is-active app
[ "$(pid_of_app)" = "$pid" ]
