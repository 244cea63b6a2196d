#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a cluster of three booted machines: writes reach all, a group fails over when its node loses power, moves, and
# is never in two places; deaths of clusterd and of Corosync, a partition, and power that is cut everywhere.
#
#   test-cluster.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab cluster 3 "$1"

# The application: who runs it holds a lock on a disk that all reach. Each start leaves a line; so does one that finds
# the lock held.
application="sh -c 'exec 9>>/shared/lock; flock --nonblock 9 || { hostname >>/shared/clashes; exit 1; };
  hostname >>/shared/starts; exec sleep 471103'"

copies () { on "$1" pgrep --full '^sleep 471103$'; }
count_copies () { { copies n1; copies n2; copies n3; } 2>/dev/null | wc -l; }
starts () { grep --count . "$shared/starts"; }
runs_on () { group_is "$1" app online "$1" && [ "$(copies "$1" | wc -l)" = 1 ]; }
is_drained () { [ "$(on "$1" cluster node show "$2" -g Drain)" = drained ]; }
has_left () { [[ "$(owner_of "$1" app)" =~ ^n[123]$ ]] && [ "$(owner_of "$1" app)" != "$2" ] && group_is "$1" app online; }
value_is () { [ "$(on "$1" cluster database get /applications/lab/value)" = "$2" ]; }
writes () { on "$1" cluster database set /applications/lab/value "$2" --timeout 5s; }
alone ()
{
  [ "$(count_copies)" = 1 ] || wrong "there are $(count_copies) copies of the application"
  [ ! -e "$shared/clashes" ] || wrong "it was started in a second place: $(cat "$shared/clashes")"
}
interface_is () { [ "$(on "$1" cluster interface show "$2" -g State)" = "$3" ]; }
has_event () { on "$1" cluster events --since 1min | grep --word-regexp "$2" >/dev/null; }
cluster_has () { on "$1" cluster cluster set "${@:2}" --confirm=lab --yes --reason "a test"; }

step "three machines become one cluster"
"$lab" up 3 --tree "$tree"
make_cluster 3

step "a write on n2 is seen on n3"
writes n2 first
within 30 value_is n3 first

step "a group that n1 was told to make comes online there, whoever is asked"
on n1 cluster group create app TerminateTimeoutMs=2s
on n2 cluster resource create app-sleep --group app --type generic-application "CommandLine=$application"
on n3 cluster group online app
within 30 runs_on n1
within 30 group_is n3 app online n1

step "the other network is preferred: Corosync changes over on every node, while it runs"
prefers () { [ "$(on "$1" corosync-cmapctl -g "totem.interface.$2.knet_link_priority" | sed 's/.*= //')" = "$3" ]; }
on n2 cluster network set network-0 Metric=10
for node in n1 n2 n3; do
  within 30 prefers "$node" 0 245
  within 30 prefers "$node" 1 255
done
on n2 cluster network set network-0 Metric=0
within 30 eval '! on n3 corosync-cmapctl | grep knet_link_priority >/dev/null'

step "a cable of n3 is pulled: n1 sees which, and nothing else happens"
"$lab" cut n3 0
within 20 interface_is n1 n3:0 failed
interface_is n1 n3:1 up || wrong "its other interface is not up"
[ "$(on n2 cluster network show network-0 -g State)" = partitioned ] || wrong "the network is not partitioned"
within 20 has_event n2 interface-down
on n1 cluster validate | grep "n3:0.*eth0 has no link" >/dev/null || wrong "Validate does not say what to look at"
are_up n1 n2 n3 || wrong "a node is not up"
runs_on n1 || wrong "the group does not run"
"$lab" heal n3 0
within 20 interface_is n2 n3:0 up
within 20 has_event n1 interface-up
alone

step "fencing is required: where n1 lost power its group is not started elsewhere until somebody gives their word"
"$lab" kill n1
within 60 node_is n2 n1 unclean
within 10 group_is n3 app blocked
[[ "$(on n3 cluster group show app -g Reason)" == *"waiting for fencing of unclean node"*n1* ]] || wrong "it does not say what it waits for"
[[ "$(on n3 cluster explain app)" == *"fencing of node"*n1* ]] || wrong "Explain does not say that it is n1's fault"
[ "$(count_copies)" = 0 ] || wrong "the group was started although nobody knows whether n1 stopped"
on n3 cluster node confirm-down n1 --confirm=lab --yes --reason "its power was cut"
within 60 has_left n2 n1
alone
owner=$(owner_of n2 app)

step "n1 comes back, and learns what it missed; its group stays where it is"
writes n3 second
"$lab" start n1
within 60 are_up n1 n2 n3
within 60 value_is n1 second
within 30 group_is n1 app online "$owner"
alone

step "moves"
for node in n1 n2; do
  on n3 cluster move app "$node"
  within 30 runs_on "$node"
  alone
done

step "a file goes where the group goes, as it was left there"
on n2 sh -c 'echo first >/etc/app.conf; chmod 640 /etc/app.conf; chown daemon /etc/app.conf'
on n1 cluster resource add-checkpoint app-sleep /etc/app.conf
file_is () { [ "$(on "$1" sh -c 'stat --format "%U %a" /etc/app.conf; cat /etc/app.conf')" = "daemon 640"$'\n'"$2" ]; }
on n3 cluster move app n1 --wait
file_is n1 first || wrong "it did not follow"
on n1 sh -c 'echo second >/etc/app.conf'
on n3 cluster move app n2 --wait
file_is n2 second || wrong "the change did not follow"
on n3 cluster config export 2>/dev/null | grep second >/dev/null && wrong "an export shows it"
alone

step "a node is drained, and resumed"
on n1 cluster pause n2 --drain
within 30 has_left n1 n2
within 30 is_drained n3 n2
alone
on n1 cluster resume n2

step "clusterd dies: nothing else notices"
owner=$(owner_of n1 app)
before=$(starts) application_process=$(copies "$owner") process=$(process_of_service "$owner" clusterd)
on "$owner" kill -KILL "$process"
within 30 is_another_process "$owner" clusterd "$process"
within 60 runs_on "$owner"
[ "$(copies "$owner") $(starts)" = "$application_process $before" ] || wrong "the application was restarted"
within 60 are_up n1 n2 n3

step "without fencing, as the cluster is told to: $owner loses power, its group is online elsewhere"
cluster_has n1 FencingPolicy=none UnfencedTakeoverDelayMs=0
on n1 cluster group set app AllowUnfencedTakeover=true
"$lab" kill "$owner"
viewer=n1; [ "$owner" != n1 ] || viewer=n2
within 60 has_left "$viewer" "$owner"
alone
"$lab" start "$owner"
within 60 are_up n1 n2 n3

step "Corosync dies: it is back, and the group runs once"
# From here on, a lost node is still running, so the takeover must wait for its lease (10 s) to expire.
cluster_has n1 UnfencedTakeoverDelayMs=12s
owner=$(owner_of n1 app)
process=$(process_of_service "$owner" corosync)
on "$owner" kill -KILL "$process"
within 60 is_another_process "$owner" corosync "$process"
within 60 are_up n1 n2 n3
within 60 has_left n1 ""
alone

step "Corosync dies, and is back only after the others have noticed: the group runs once"
owner=$(owner_of n1 app)
viewer=n1; [ "$owner" != n1 ] || viewer=n2
on "$owner" sh -c 'mkdir -p /run/systemd/system/corosync.service.d
  printf "[Service]\nRestart=no\n" >/run/systemd/system/corosync.service.d/no-restart.conf; systemctl daemon-reload'
on "$owner" kill -KILL "$(process_of_service "$owner" corosync)"
within 60 node_is "$viewer" "$owner" unclean
[[ $(on "$owner" cluster status || true) == *"quorum  "* ]] || wrong "the status counts votes without Corosync"
on "$owner" sh -c 'rm -r /run/systemd/system/corosync.service.d; systemctl daemon-reload; systemctl start corosync'
within 60 are_up n1 n2 n3
within 60 has_left n1 ""
alone

step "a minority refuses, and lets go of its group, which the majority starts once it must have"
on n1 cluster move app n3
within 30 runs_on n3
"$lab" partition n1,n2 n3
within 60 has_left n1 n3
within 30 writes n2 third
writes n3 refused && wrong "a minority took a write"
alone
"$lab" heal-all
within 60 are_up n1 n2 n3
within 60 value_is n3 third
within 60 has_left n3 n3
alone

step "the cluster is shut down: a resource that needs longer than a lease to stop gets its time"
on n1 cluster group create slow
on n1 cluster resource create slow --group slow --type generic-application StopTimeoutMs=30s \
  "CommandLine=sh -c 'trap \"sleep 14; touch /shared/stopped; exit\" TERM; sleep 471199 & wait'"
on n1 cluster group online slow
on n2 cluster cluster shutdown --confirm=lab
within 40 test -e "$shared/stopped"
for node in n1 n2 n3; do within 20 on "$node" sh -c 'systemctl is-active clusterd | grep -x inactive'; done
for node in n1 n2 n3; do on "$node" systemctl start clusterd; done
within 60 has_left n1 ""

step "power is cut everywhere at once: all is as it was"
"$lab" kill n1 n2 n3
for node in n1 n2 n3; do "$lab" start "$node"; done
within 60 are_up n1 n2 n3
within 60 value_is n2 third
within 60 has_left n1 ""
alone

step "done"
