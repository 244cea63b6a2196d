#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests nodes without fence devices, whose watchdogs end them, with three booted machines: one loses its cables, one hangs. Its group starts elsewhere
# when it is certain that it has ended there, not before, and never runs twice.
#
#   test-watchdog.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab watchdog 3 "$1"
minder=
at_end () { [ -z "$minder" ] || kill "$minder"; }

now () { local up; read -r up _ </proc/uptime; echo $((10#${up/./} * 10)); }

# The watchdogs: whoever does not feed them in time loses its power, and gets it back.
mind_watchdogs ()
{
  local file node

  while [ -d "$shared" ]; do
    for file in "$shared"/watchdog/n?; do
      if [ ! -s "$file" ] || [ $((10#$(cat "$file"))) -gt "$(now)" ]; then
        continue
      fi
      node=$(basename "$file")
      "$lab" kill "$node"
      rm -f "$file"
      echo "$node" >>"$shared/bites"
      "$lab" start "$node" &
    done
    read -r -t 0.05 <> <(:) || true
  done
}

# Whoever starts it says when; nobody else may run it then.
application="sh -c 'exec 9>>/shared/lock; flock --nonblock 9 || { hostname >>/shared/clashes; exit 1; };
  echo \$(hostname) \$(cut -d \" \" -f 1 /proc/uptime) >>/shared/starts; exec sleep 471105'"

bites () { grep --count . "$shared/bites" || true; }
were_bites () { [ "$(bites)" = "$1" ]; }
runs_on () { group_is n1 app online "$1"; }
has_left () { [[ "$(owner_of "$1" app)" =~ ^n[123]$ ]] && [ "$(owner_of "$1" app)" != "$2" ] && group_is "$1" app online; }
is_protected () { [ "$(on "$1" cluster cluster show -g FencingState)" = protected ]; }
has_event () { on "$1" cluster events -n 60 | grep -q " $2 .* $3 "; }
move_to () { on n1 cluster move app "$1"; within 30 runs_on "$1"; }
last_start () { tail -n 1 "$shared/starts" | sed 's/.* //; s/\.//; s/$/0/'; }

step "three machines with watchdogs"
"$lab" up 3 --tree "$tree" --setup "$here/watchdog-setup.sh"
: >"$shared/bites"
mind_watchdogs &
minder=$!
make_cluster 3
within 30 is_protected n1
[ "$(on n2 cluster node show n3 -g Watchdog)" = hardware ] || wrong "n3 has no watchdog"
on n1 cluster group create app TerminateTimeoutMs=2s
on n1 cluster resource create app-sleep --group app --type generic-application "CommandLine=$application"
on n1 cluster group online app
within 30 runs_on n1
move_to n3
# What n3 promises follows the group that it has now.
wait=$(on n1 cluster cluster show -g TakeoverWaitMs)
[[ "$wait" =~ ^[123][0-9]{4}$ ]] || wrong "groups wait for $wait ms"

step "n3 hears nobody any more: its group starts elsewhere after the time that was said, and n3 has ended it itself"
cut=$(now)
"$lab" cut n3
within 60 group_is n1 app blocked
[[ "$(on n1 cluster explain app)" == *"Its watchdog allows failover in"* ]] || wrong "nobody says what is waited for"
within 90 has_left n1 n3
waited=$(($(last_start) - cut))
echo "started elsewhere after $waited ms; at most $wait ms after the last contact"
# A node's last answer was at most a heartbeat before; it promises a little less with a group that ends quickly.
[ "$waited" -ge $((wait - 3600)) ] || wrong "it was started too early"
has_event n1 node-fenced n3 || wrong "nothing says why"
"$lab" heal n3
within 90 are_up n1 n2 n3
were_bites 0 || wrong "n3 was reset, though it had ended all in time"

step "n2 hangs: its watchdog starts it anew, which proves that its group has ended"
move_to n2
"$lab" freeze n2
within 60 were_bites 1
within 90 are_up n1 n2 n3
within 60 has_left n1 nowhere

step "the service of n2 ends, in order: nobody counts on n2, its application runs on"
move_to n2
starts=$(wc -l <"$shared/starts")
on n2 systemctl stop clusterd
[ "$(on n1 cluster cluster show -g FencingState)" = partly-protected ] || wrong "n2 is counted on"
on n2 systemctl start clusterd
within 60 are_up n1 n2 n3
within 30 runs_on n2
[ "$(wc -l <"$shared/starts")" = "$starts" ] || wrong "the application was started anew"

step "never twice"
were_bites 1 || wrong "a watchdog acted without need"
[ ! -e "$shared/clashes" ] || wrong "the application was started while it ran elsewhere: $(cat "$shared/clashes")"
