#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests Debian's galera agent: the bootstrap, a power cut, and a restart of the whole clone.
#
#   test-agent-galera.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab agent-galera 3 "$1"
# shellcheck source=tests/lab/promotable.sh
. "$here/promotable.sh"
need_file /usr/sbin/mariadbd mariadb-server
need_file /usr/lib/galera/libgalera_smm.so galera-4
need_file /usr/bin/rsync rsync
need_file /usr/lib/ocf/resource.d/heartbeat/galera resource-agents

sql () { on "$1" mariadb --batch --skip-column-names -e "$2"; }
has_all_rows () { [ "$(sql "$1" 'SELECT count(*) FROM lab.numbers')" = "$rows" ]; }
add_row () { sql "$1" "INSERT INTO lab.numbers VALUES ($((rows + 1)))" && rows=$((rows + 1)); }

all_are_members ()
{
  local node

  within 300 roles_are n1 "${nodes[*]}" "${nodes[*]}"
  sql n1 'CREATE DATABASE IF NOT EXISTS lab; CREATE TABLE IF NOT EXISTS lab.numbers (n int PRIMARY KEY)'
  for node in "${nodes[@]}"; do
    within 60 add_row "$node"
  done
  for node in "${nodes[@]}"; do
    within 60 has_all_rows "$node"
  done
}

step "the recipe"
make_fenced_cluster
group=sql rows=0
follow galera
all_are_members
! has_event n1 "failure 1 of" || wrong "an instance has failed during the bootstrap"

step "a power cut: the others keep accepting writes, and the node catches up"
"$lab" kill n2
within 120 were_cut 1
within 120 add_row n3
within 120 are_up "${nodes[@]}"
within 300 has_all_rows n2
all_are_members

step "the whole clone stops and starts"
on n1 cluster offline sql
for node in "${nodes[@]}"; do
  ! on "$node" pgrep -x mariadbd || wrong "the server still runs on $node"
done
on n1 cluster online sql
all_are_members
