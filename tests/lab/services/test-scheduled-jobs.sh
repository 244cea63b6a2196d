#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests with the real systemd that the job of a timer runs once in the cluster, and that a run that goes wrong is a problem.
#
#   test-scheduled-jobs.sh BUILD_DIRECTORY
set -euo pipefail

[ -x /usr/lib/ocf/resource.d/heartbeat/Stateful ] || { echo "the package resource-agents is not installed"; exit 77; }
here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab jobs 3 "$1"

# timer NAME LINE...: its job notes the node, lasts while /shared/NAME.busy exists, and fails if /shared/NAME.fails does.
timer ()
{
  printf '%s\n' '[Timer]' AccuracySec=1ms "${@:2}" >"$shared/$1.timer"
  printf '%s\n' '[Service]' Type=oneshot \
    'ExecStart=/bin/sh -c "echo %H >>/shared/%N.runs; while [ -e /shared/%N.busy ]; do sleep 0.5; done; [ ! -e /shared/%N.fails ]"' \
    >"$shared/$1.service"
  : >"$shared/$1.runs"
  for node in n1 n2 n3; do on $node cp "/shared/$1.timer" "/shared/$1.service" /etc/systemd/system; done
}

start_on_n1 ()
{
  on n1 cluster group create "$1" --template=service "--set=unit=$1.timer"
  on n1 cluster group owners "$1" n1 n2
  on n1 cluster move "$1" n1
  on n1 cluster online "$1"
}

# add_setting NODE NAME LINE...
add_setting ()
{
  printf '%s\n' "${@:3}" | on "$1" tee -a "/etc/systemd/system/$2.service"
  on "$1" systemctl daemon-reload
}

has_run_on () { [ "$(xargs <"$shared/$1.runs")" = "$2" ]; }
is_listed () { [[ $(on n2 cluster problems) == *"job '$1.service'"*"$2"* ]]; }
has_problem () { [[ $(on n2 cluster problems) == *"$1"* ]]; }
is_not_listed () { ! is_listed "$1" ""; }
has_figure () { [[ $(on n2 cluster status | grep --after-context=1 " $1 .*generic-service") == *"$2"* ]]; }
job_is () { [ "$(on "$1" systemctl show -P "$3" "$2.service")" = "$4" ]; }
was_skipped () { [[ $(on "$1" journalctl --unit "$2.service") == *exec-condition* ]]; }
primary_is () { [[ $(on n1 cluster group show db -g Primaries) == "$1" ]]; }

"$lab" up 3 --tree "$tree"
make_cluster 3
on n1 cluster cluster set Detection=relaxed --yes

step "a job that runs after each boot is not repeated by a move, and its failure stays listed"
timer sweep OnBootSec=1 OnUnitActiveSec=1d
add_setting n2 sweep SuccessExitStatus=1
touch "$shared/sweep.fails"
start_on_n1 sweep
within 60 is_listed sweep "has failed (exit-code)"
on n1 cluster move sweep n2
within 60 was_skipped n2 sweep
within 60 is_listed sweep "has failed"
has_run_on sweep n1

step "a move waits for a run, whose success ends the problem"
mv "$shared"/sweep.{fails,busy}
on n1 cluster resource control sweep-service run-job
within 60 has_run_on sweep "n1 n2"
[[ $(on n1 cluster move sweep n1 --plan 2>&1) == *"is running a job"* ]]
on n1 cluster move sweep n1 --wait=8s || [ $? = 8 ]
job_is n2 sweep SubState start
rm "$shared/sweep.busy"
within 60 group_is n1 sweep online n1
within 60 has_figure sweep-service next-run
within 60 is_not_listed sweep
has_run_on sweep "n1 n2"

step "after JobWaitMs, the run is interrupted"
touch "$shared/sweep.busy"
on n1 cluster resource set sweep-service JobWaitMs=2s
on n1 cluster resource control sweep-service run-job
within 60 has_run_on sweep "n1 n2 n1"
on n1 cluster move sweep n2
within 60 is_listed sweep interrupted
on n1 cluster resource control sweep-service dismiss-job
within 60 is_not_listed sweep

step "a deleted resource leaves the job's unit as it was"
rm "$shared/sweep.busy"
on n1 cluster offline sweep
on n1 cluster group delete sweep --destroy --yes
for node in n1 n2; do
  within 60 job_is $node sweep DropInPaths ""
  within 60 on $node rmdir /run/systemd/system/sweep.service.d
done

step "a job whose user is missing is an obstacle, and fails as on a plain server"
timer rent OnCalendar=yearly
on n1 useradd billing
chmod 666 "$shared/rent.runs"
for node in n1 n2; do add_setting $node rent User=billing '[Unit]' OnFailure=alarm.service; done
# shellcheck disable=SC2016
printf '%s\n' '[Service]' 'ExecStart=touch /shared/alarm-${MONITOR_EXIT_STATUS}' | on n2 tee /etc/systemd/system/alarm.service
start_on_n1 rent
within 90 has_problem "user 'billing'"
on n1 cluster move rent n2
on n1 cluster resource control rent-service run-job
within 60 is_listed rent "has failed (exit-code)"
job_is n2 rent ActiveState failed
within 30 test -e "$shared/alarm-217"
has_run_on rent ""
on n1 cluster offline rent
on n1 cluster group delete rent --destroy --yes

step "a timer that belongs to a primary takes its record along"
timer vacuum OnBootSec=1 OnUnitActiveSec=1d
on n1 cluster group create db --clone --primaries=1
on n1 cluster resource create db-server --group db --type ocf-agent Agent=ocf:heartbeat:Stateful
on n1 cluster online db
primary_is n2 || on n1 cluster promote db n2
on n1 cluster resource create vacuum --group db --type generic-service ServiceName=vacuum.timer PrimaryOnly=yes
on n1 cluster online vacuum
within 60 has_run_on vacuum n2
on n1 cluster promote db n3
within 60 was_skipped n3 vacuum
has_run_on vacuum n2

step "an isolated node runs a job a minute late, and the next owner makes up only for a run that cannot have begun"
timer wages "OnCalendar=$(date --utc --date '45 seconds' +%T) UTC" Persistent=true
timer bills "OnCalendar=$(date --utc --date '120 seconds' +%T) UTC"
timer index OnBootSec=1 OnUnitInactiveSec=45
for name in wages bills index; do
  start_on_n1 $name
  within 30 has_figure $name-service next-run
done
"$lab" cut n1
within 150 has_run_on wages n1
within 90 has_run_on index "n1 n1"
within 90 job_is n1 bills SubState condition
"$lab" kill n1
within 60 on n2 cluster node confirm-down n1 --confirm=lab --yes --reason "it is off"
within 60 has_run_on bills n2
within 60 has_figure bills-service next-run
is_not_listed bills
within 60 is_listed wages "may not have run"
has_run_on wages n1
within 30 is_listed index "may not have run"
within 30 was_skipped n2 index
has_run_on index "n1 n1"
within 90 has_run_on index "n1 n1 n2"

step "a job runs while the cluster service is stopped"
on n2 systemctl stop clusterd
on n2 timeout 60 systemctl start bills.service
has_run_on bills "n2 n2"
