#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests what only a booted machine can show: clusterd as a system service, its monitors as units, kills in every order,
# the bus policy and polkit, a power cut and a shutdown.
#
#   test-service.sh hybrid|unified BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/need.sh
. "$here/need.sh"
need_lab

cgroups=$1
build=$2
# The number: a run that was cut off leaves its machines behind, and another may be on.
export CLUSTER_LAB=service-$cgroups-$$
lab=$here/lab.sh
tree=$(mktemp -d)
options=()
[ "$cgroups" = hybrid ] || options=(--unified)

# The application of the test: each start leaves a line, and each copy can be counted.
application='sh -c "echo started >>/var/tmp/starts; exec sleep 471100"'

ended ()
{
  local code=$?

  if [ $code != 0 ]; then
    "$lab" exec n1 journalctl --no-pager -o short-monotonic -n 60 -u clusterd -u 'cluster-resource-monitor@*' || true
    "$lab" exec n1 cluster status || true
  fi
  "$lab" down || true
  rm -rf "$tree"
}
trap ended EXIT

step () { printf '\n== %s\n' "$*"; }
wrong () { echo "WRONG: $* (copies: $(copies), state: $(state_of app), monitor: $(monitor_of app))"; exit 1; }
on () { "$lab" exec n1 "$@"; }

# within SECONDS COMMAND...
within ()
{
  local end=$((SECONDS + $1))
  shift

  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || wrong "not in time: $*"
    read -r -t 0.05 <> <(:) || true
  done
}

state_of () { on cluster resource show "$1" -g State; }
is () { [ "$(state_of "$1")" = "$2" ]; }
copies () { on pgrep --count --full '^sleep 471100$' || true; }
runs_once () { [ "$(copies)" = 1 ] && is app online; }
started_since () { [ "$(starts)" -gt "$1" ]; }
starts () { on grep --count . /var/tmp/starts; }
process_of_application () { on pgrep --full '^sleep 471100$'; }
process_of_service () { on systemctl show --value --property MainPID clusterd; }
process_of_unit () { on systemctl show --value --property MainPID lab-sleep.service; }
monitor_of () { on cluster resource show "$1" -g MonitorProcess; }
# The monitor of the application, once the service that runs now knows it.
known_monitor () { [ "$(monitor_of app)" -gt 0 ]; }
monitor_of_app () { within 30 known_monitor && monitor_of app; }
is_another_monitor () { known_monitor && [ "$(monitor_of app)" != "$1" ]; }
is_another_application () { [ "$(copies)" = 1 ] && [ "$(process_of_application)" != "$1" ]; }
is_another_service () { [ "$(process_of_service)" != "$1" ] && service_answers; }
service_answers () { on cluster cluster show; }
# One of several may be gone before its turn comes.
strike () { on kill -KILL "$@" || true; }

# die_together service|monitor|application...: then each is another one, and the application runs once.
die_together ()
{
  local service monitor application

  service=$(process_of_service)
  monitor=$(monitor_of_app)
  application=$(process_of_application)
  # shellcheck disable=SC2046
  strike $(for who; do echo "${!who}"; done)
  [[ " $* " != *" service "* ]] || within 30 is_another_service "$service"
  [[ " $* " != *" monitor "* ]] || within 30 is_another_monitor "$monitor"
  within 30 is_another_application "$application"
  within 30 runs_once
}

has_problem () { on cluster type show physical-disk -g Problem | grep "$1" >/dev/null; }

has_address () { on ip -4 address show dev eth0 | grep "inet 10.77.1.100/" >/dev/null; }

step "installing"
DESTDIR=$tree meson install -C "$build" --no-rebuild --quiet
mkdir -p "$tree/etc/systemd/system"
cat >"$tree/etc/systemd/system/lab-sleep.service" <<'U'
[Service]
ExecStart=/bin/sleep 471101
U
# Each stops slowly: until the test opens its gate.
cat >"$tree/etc/systemd/system/lab-slow@.service" <<'U'
[Service]
ExecStartPre=-/usr/bin/mkfifo /run/gate-%i
ExecStart=/bin/sleep 471102
ExecStop=/bin/sh -c 'echo %i-stops >>/var/tmp/stops; cat /run/gate-%i; ip address | grep -q 10.77.1.100/ && echo %i-stopped >>/var/tmp/stops'
U
mkdir "$tree/etc/systemd/system/lab-slow@late.service.d"
printf '[Unit]\nAfter=multi-user.target\n' >"$tree/etc/systemd/system/lab-slow@late.service.d/lab.conf"
"$lab" up 1 --tree "$tree" "${options[@]}"

step "clusterd runs at boot, as nobody in particular"
within 30 on cluster setup show
on cluster create Lab --address=10.77.1.1 --address=10.77.2.1
within 30 service_answers
pid=$(process_of_service)
[ "$(on ps -o user= -p "$pid")" = cluster ] || wrong "clusterd runs as $(on ps -o user= -p "$pid")"
on grep -q '^CapEff:[[:space:]]*0*$' "/proc/$pid/status" || wrong "clusterd has capabilities"
on grep -q '^NoNewPrivs:[[:space:]]*1$' "/proc/$pid/status" || wrong "clusterd may get privileges"
[ "$(on systemctl show --value --property Type clusterd)" = notify ]

step "it brings its helpers along"
for helper in fence setup witness; do
  on systemctl is-active --quiet "cluster-$helper.socket" || wrong "cluster-$helper.socket does not listen"
done

step "an application, an address and a service come online"
on cluster group create web
on cluster resource create app --group web --type generic-application "CommandLine=$application" RestartThreshold=1000
on cluster resource create address --group web --type ip-address Address=10.77.1.100 PrefixLength=24 RestartThreshold=1000
on cluster resource create service --group web --type generic-service ServiceName=lab-sleep.service RestartThreshold=1000
on systemctl start lab-sleep.service # as one that runs before the cluster has it
unit_process=$(process_of_unit)
on cluster group online web
within 30 runs_once
within 30 is address online
within 30 is service online
has_address || wrong "the address is not there"
on systemctl is-active --quiet lab-sleep.service || wrong "the service does not run"
[ "$(process_of_unit)" = "$unit_process" ] || wrong "the service, which depends on nothing, was restarted and not adopted"

step "the rights of monitors are those their types state"
on systemctl list-units --no-legend 'cluster-resource-monitor@*' | grep running >/dev/null || wrong "no monitor is a unit"
caps=$(on grep '^CapEff:' "/proc/$(monitor_of address)/status" | cut -f 2)
[ "$caps" = 0000000000003000 ] || wrong "the monitor of ip-address has the capabilities $caps, not net_admin and net_raw"

step "an application that dies is started again"
before=$(starts)
strike "$(process_of_application)"
within 30 started_since "$before"
within 30 runs_once

step "the journal has it under the name of the resource, from its monitor and from the service"
journal_has () { on journalctl --quiet --no-pager "${@:2}" | grep "$1" >/dev/null; }
within 30 journal_has "failed: " CLUSTER_RESOURCE=app CLUSTER_GROUP=web
within 30 journal_has "is online" CLUSTER_NAME=app CLUSTER_EVENT=resource-online

step "an address that is taken away comes back"
on ip address del 10.77.1.100/24 dev eth0
within 30 has_address

step "a service that dies is started again"
on systemctl kill --signal KILL lab-sleep.service
within 30 on systemctl is-active --quiet lab-sleep.service
within 30 is service online

step "a service whose file is gone is stopped all the same"
on mv /etc/systemd/system/lab-sleep.service /var/tmp
on systemctl daemon-reload
on cluster resource offline service
[ "$(process_of_unit)" = 0 ] || wrong "the service is offline and runs"
on mv /var/tmp/lab-sleep.service /etc/systemd/system
on systemctl daemon-reload
on cluster resource online service

step "the resource monitor of a service dies: the service runs on"
unit_process=$(process_of_unit)
unit_monitor=$(monitor_of service)
has_another_monitor () { [ "$(monitor_of service)" -gt 0 ] && [ "$(monitor_of service)" != "$unit_monitor" ]; }
strike "$unit_monitor"
within 30 has_another_monitor
within 30 is service online
[ "$(process_of_unit)" = "$unit_process" ] || wrong "the service was restarted"

step "clusterd and the resource monitor of a service die together: the service runs on"
unit_monitor=$(monitor_of service)
strike "$(process_of_service)" "$unit_monitor"
within 30 service_answers
within 30 has_another_monitor
within 30 is service online
[ "$(process_of_unit)" = "$unit_process" ] || wrong "the service was restarted"

step "clusterd dies: nothing else notices"
application_process=$(process_of_application)
strike "$(process_of_service)"
within 30 service_answers
within 30 runs_once
[ "$(process_of_application)" = "$application_process" ] || wrong "the application was restarted"

step "clusterd is upgraded: nothing else notices"
before=$(process_of_service)
on systemctl kill --signal TERM --kill-whom main clusterd
within 30 is_another_service "$before"
within 30 runs_once
[ "$(process_of_application)" = "$application_process" ] || wrong "the application was restarted"

step "a monitor dies: its resources are restarted, once"
before=$(starts)
die_together monitor
[ "$(starts)" = $((before + 1)) ] || wrong "the application was started $(($(starts) - before)) times"

step "clusterd and the monitor die together"
die_together service monitor

step "the monitor and the application die together"
die_together monitor application

step "clusterd and the application die together"
die_together service application

step "all three die together"
die_together service monitor application

step "a monitor dies, and its resource is not started again: what it left goes with the group"
on cluster group hold web
strike "$(monitor_of address)"
within 30 is address failed
has_address || wrong "the address went with its monitor: this tests nothing"
on cluster group offline web
! has_address || wrong "the address is left"
on cluster group release web
on cluster group online web
within 30 runs_once
within 30 has_address

step "polkit decides, and the bus lets it"
on useradd --no-create-home anna
on useradd --no-create-home --groups cluster-admin bert
on setpriv --reuid anna --regid anna --init-groups cluster group offline web && wrong "anybody may take a group offline"
is app online || wrong "a refused call did something"
on setpriv --reuid bert --regid bert --init-groups cluster group offline web || wrong "cluster-admin may not"
within 30 is app offline
[ "$(copies)" = 0 ] || wrong "a copy is left"
on setpriv --reuid bert --regid bert --init-groups cluster group online web
within 30 runs_once
on setpriv --reuid cluster --regid cluster --clear-groups systemctl --no-ask-password stop lab-sleep.service \
  && wrong "the user cluster may stop any unit"

step "systemd refuses to start monitors, as while polkit reads its rules: they are started later"
rules=/usr/share/polkit-1/rules.d/org.cluster.rules
on mv "$rules" /var/tmp
on systemctl restart polkit
on systemctl stop clusterd
within 30 journal_has "Resources keep running unmanaged" --unit clusterd --priority warning
on systemctl stop 'cluster-resource-monitor@physical-disk-*' # one that still runs would be asked
on sh -c 'rm /run/cluster/monitor/*.types'
on systemctl start clusterd
within 30 has_problem "systemd rejected"
on mv /var/tmp/org.cluster.rules "$rules"
within 30 has_problem '^$'
runs_once || wrong "the application was disturbed"

step "a power cut: the group is online again"
"$lab" kill n1
"$lab" start n1
within 30 service_answers
within 30 runs_once
within 30 has_address

step "an orderly shutdown ends in time: slow services end cleanly, each before what it depends on"
open_gates ()
{
  local name

  for name in late front back; do
    within 30 on grep -q "$name-stops" /var/tmp/stops
    on timeout 30 sh -c ": >/run/gate-$name" || wrong "$name was killed while it stopped"
  done
}
provider=address
for name in back front late; do
  on cluster resource create "$name" --group web --type generic-service "ServiceName=lab-slow@$name"
  on cluster resource depend "$name" "$provider"
  provider=$name
done
on cluster resource online late
"$lab" stop n1 &
shutdown=$!
open_gates
wait "$shutdown"
"$lab" start n1
within 30 service_answers
within 30 runs_once
stops=$(on xargs -a /var/tmp/stops)
[ "$stops" = "late-stops late-stopped front-stops front-stopped back-stops back-stopped" ] || wrong "the shutdown went: $stops"
within 30 is late online
on rm /run/gate-{late,front,back}

step "deleted, it is gone, and so is everything it left"
on cluster group offline web
on cluster group delete web --destroy --yes
[ "$(copies)" = 0 ] || wrong "a copy is left"
! has_address || wrong "the address is left"
[ -z "$(on systemctl list-units --no-legend 'cluster-order-*')" ] || wrong "a unit is left"
on cluster resource show app && wrong "the resource is left"
step "done"
