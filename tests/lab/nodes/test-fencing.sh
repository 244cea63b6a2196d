#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests fencing with three booted machines and a switch that really cuts their power: a node that loses power, one that is cut off
# from the others, one that hangs, a switch that fails, one that lies, and an operator who wants a node off.
#
#   test-fencing.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab fencing 3 "$1"
# shellcheck source=tests/lab/switch.sh
. "$here/switch.sh"
at_end () { disconnect_switch; }

application="sh -c 'exec 9>>/shared/lock; flock --nonblock 9 || { hostname >>/shared/clashes; exit 1; };
  hostname >>/shared/starts; exec sleep 471104'"

runs_on () { group_is n1 app online "$1"; }
has_left () { [[ "$(owner_of "$1" app)" =~ ^n[123]$ ]] && [ "$(owner_of "$1" app)" != "$2" ] && group_is "$1" app online; }
has_event () { on "$1" cluster events -n 60 | grep " $2 .* $3 " >/dev/null; }
tells_of_lie () { [[ "$(on "$1" cluster events -n 1000)" == *"but the node kept running"* ]]; }
is_not_owner () { [[ "$(owner_of "$1" app)" =~ ^n[123]$ ]] && [ "$(owner_of "$1" app)" != "$2" ]; }
says () { [[ "$(on "$1" cluster group show app -g Reason)" == *"$2"* ]]; }
fencing_is () { [ "$(on "$1" cluster cluster show -g FencingState)" = "$2" ]; }
move_to () { on n1 cluster move app "$1"; within 30 runs_on "$1"; }

step "three machines, a switch, and a password that only root can read"
"$lab" up 3 --tree "$tree" --setup "$here/fence-setup.sh"
connect_switch n1 n2 n3
make_cluster 3
fencing_is n1 not-protected || wrong "the cluster thinks that it is protected"
on n1 cluster fence create switch --agent=fence_lab
on n1 cluster fence set switch passwd=secret:switch
for node in n1 n2 n3; do
  on n1 cluster node fence-levels "$node" switch
done
on n2 cluster fence test switch n3
[ "$(on n3 cluster fence show switch -g State)" = ready ] || wrong "the device is not ready"
fencing_is n3 protected || wrong "the cluster thinks that it is not protected"
[[ "$(on n1 cluster fence show switch)" != *hush* ]] || wrong "the password is shown"

on n1 cluster group create app TerminateTimeoutMs=2s
on n1 cluster resource create app-sleep --group app --type generic-application "CommandLine=$application"
on n1 cluster group online app
within 30 runs_on n1

# n1 leads at first: then others know it, too.
for node in n2 n1; do
  step "Corosync is started anew on $node, as an upgrade does: nobody is cut off, and the group stays"
  move_to "$node"
  starts=$(grep --count . "$shared/starts")
  on "$node" systemctl restart corosync
  within 60 has_event n3 fencing-cancelled "$node"
  within 60 are_up n1 n2 n3
  within 30 runs_on "$node"
  [ "$(grep --count . "$shared/starts")" = "$starts" ] || wrong "the application was started anew"
  [ ! -e "$power/cuts" ] || wrong "$node was cut off"
done

step "the service of n2 is stopped: the others know that this is no failure"
move_to n2
starts=$(grep --count . "$shared/starts")
on n2 systemctl stop clusterd
within 20 says n1 "stopped with its resources left running"
[[ "$(on n1 cluster node confirm-down n2 --confirm=lab 2>&1)" == *"is not powered off"* ]] || wrong "a machine that answers was taken to be off"
on n2 systemctl start clusterd
within 30 runs_on n2
[ "$(grep --count . "$shared/starts")" = "$starts" ] || wrong "the application was started anew"

step "n2 loses power: it is cut off, and its group starts elsewhere without anybody's word"
"$lab" kill n2
within 60 has_left n1 n2
within 90 are_up n1 n2 n3
within 10 were_cut 1

step "n3 hears nobody any more: its power is cut before its group starts elsewhere"
move_to n3
"$lab" cut n3
within 60 has_left n1 n3
within 10 were_cut 2
within 30 "$lab" heal n3 # its cables are new ones: it was switched off and on
within 90 are_up n1 n2 n3

step "n2 hangs"
move_to n2
"$lab" freeze n2
within 60 has_left n1 n2
within 90 are_up n1 n2 n3
within 10 were_cut 3

step "the switch does not answer: the group waits, and says for what; then it answers"
move_to n3
echo fail >"$power/mode"
"$lab" kill n3
within 60 says n1 "fencing attempt"
group_is n1 app blocked || wrong "the group does not wait"
echo well >"$power/mode"
within 90 has_left n1 n3
within 90 are_up n1 n2 n3
within 10 were_cut 4

step "an operator has n2 cut off, which owns the group"
move_to n2
on n1 cluster node fence n2 --yes
within 30 has_left n1 n2
within 90 are_up n1 n2 n3
within 10 were_cut 5

step "the switch lies: the group stays where it is, for n3 still answers"
move_to n3
echo lie >"$power/mode"
on n1 cluster node fence n3 --yes --no-wait
within 60 has_event n1 fencing-suspicious n3
runs_on n3 || wrong "the group has left a node that still runs it"
echo well >"$power/mode"
within 90 has_left n1 n3
within 90 are_up n1 n2 n3

step "never twice"
[ ! -e "$shared/clashes" ] || wrong "the application was started while it ran elsewhere: $(cat "$shared/clashes")"
! tells_of_lie n1 || wrong "a switch that worked is called a liar"

step "the switch lies of a node that nobody hears: that comes to light when it is heard again"
move_to n2
echo lie >"$power/mode"
"$lab" cut n2
within 60 is_not_owner n1 n2
"$lab" heal n2
within 60 tells_of_lie n1
