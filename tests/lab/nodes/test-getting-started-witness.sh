#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs the commands of docs/getting-started-two-nodes.md. n3 is the witness server.
#
#   test-getting-started-witness.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
for program in sshd pg_ctlcluster; do
  command -v "$program" >/dev/null || { echo "needs $program: apt-get install openssh-server postgresql"; exit 77; }
done
open_lab two-nodes 2 "$1"

prints () { [ "$(on "$1" bash -c "$2")" = "$3" ]; }
has_replica () { on n2 su - postgres -c 'psql -At -c "SELECT state FROM pg_stat_replication"' | grep -x streaming; }

mapfile -t page < <(awk -f "$here/page-commands.awk" "$here/../../docs/getting-started-two-nodes.md" |
  sed 's/192\.0\.2\./10.77.1./g; s/^any node/n1/')
CLUSTER_LAB_SERVICES=postgresql "$lab" up 3 --tree "$tree" --setup "$here/watchdog-setup.sh" --setup "$here/services-setup.sh"
on n3 systemctl start cluster-witness-server.socket
for node in n1 n2; do
  within 60 on "$node" cluster setup show
done

for line in "${page[@]}"; do
  IFS=$'\t' read -r place command <<<"$line"
  step "$place: $command"
  case $command in
    "apt install"*) echo "skipped: the lab has the programs" ;;
    *sysrq*) "$lab" kill "$place" ;; # lab nodes share the kernel of this machine
    *" # "*) within 90 prints "$place" "$command" "${command##* # }" ;;
    *) on "$place" bash -c "$command" </dev/null ;;
  esac
done

step "n1 rejoins as a replica"
"$lab" start n1
within 120 has_replica
within 60 on n1 cluster check
