# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# What the tests of drills share. Sourced after machines.sh.

# drill NODE EXIT_CODE ARGUMENT...: runs a drill from NODE, and keeps its output for reports.
drill ()
{
  local code=0

  report=$(on "$1" env LC_ALL=C.UTF-8 cluster drill --yes "${@:3}" 2>&1) || code=$?
  echo "$report"
  [ $code = "$2" ] || wrong "the drill exited with $code instead of $2"
}

# reports PATTERN: the pattern is matched without the quotes around names.
reports () { tr -cd '\n -~' <<<"$report" | grep -E "$1" >/dev/null || wrong "the report lacks: $1"; }
# has_run_on GROUP NODE
has_run_on () { [[ "$(on n1 cluster group show "$1" -g LastRan)" == *"$2="* ]]; }
was_fenced () { [[ "$(on n1 cluster explain "node/$1" --verbose)" == *"was last fenced"* ]]; }
boot_of () { on "$1" cat /proc/sys/kernel/random/boot_id; }

# fail_to_fence PATTERN: a fence drill of n3 fails for that reason, and leaves n3 as it was.
fail_to_fence ()
{
  local boot

  boot=$(boot_of n3)
  within 180 on n1 cluster drill --fence n3 --plan
  drill n1 7 --fence n3
  reports "failed +Fence n3.*$1"
  [ "$(boot_of n3)" = "$boot" ] || wrong "n3 has rebooted"
  ! was_fenced n3 || wrong "n3 counts as fenced"
  within 120 are_up n1 n2 n3
}

# The group app runs on n1. Its program exits after a second on a node that has the file /etc/broken.
create_application ()
{
  on n1 cluster group create app
  on n1 cluster resource create app-sleep --group app --type generic-application \
    "CommandLine=sh -c 'test -e /etc/broken || exec sleep infinity; sleep 1; exit 3'"
  on n1 cluster move app n1
  on n1 cluster online app
}
