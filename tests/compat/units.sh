# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
# What record-units.sh and test-units.sh share. Sourced; $here is the folder of the lab.
# shellcheck disable=SC2154

# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"

boot_alone ()
{
  "$lab" up 1 --unified --tree "$1" --setup "$here/../bench/one-node-setup.sh"
  within 60 answers n1
}

# Prints the times and the troubles that the timers report.
list_runs ()
{
  { on n1 cluster status; on n1 cluster problems; } | grep -oE "(last|next)-run[ :=]+[-0-9]+ [:0-9]+|The job '[^']+' of [-0-9]+ [:0-9]+ [A-Z]+ [^,.]*" | sort -u
}

has_run () { [[ $(list_runs) == *"$1"* ]]; }
