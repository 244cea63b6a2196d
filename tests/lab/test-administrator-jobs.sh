#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Does the jobs in jobs/ with Cluster Administrator, in the order of their names. The program runs on a workstation, reaches three new machines over SSH,
# and is operated over AT-SPI.
#
#   test-administrator-jobs.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/workstation.sh
. "$here/workstation.sh"

if ! /usr/bin/python3 -c 'import gi; gi.require_version("Atspi", "2.0")' 2>/dev/null || ! command -v xdotool >/dev/null || [ ! -x /usr/sbin/sshd ]; then
  echo "needs gir1.2-atspi-2.0, python3-gi, xdotool and openssh-server"
  exit 77
fi
open_lab jobs 3 "$1"

step "three machines that belong to no cluster"
"$lab" up 3 --tree "$tree" --setup "$here/fence-setup.sh"
place=/tmp/cluster-$CLUSTER_LAB/workstation
mkdir -m 700 "$place"
make_ssh "$place"
for node in n1 n2 n3; do within 60 on $node cluster setup show; done

PATH=$place:$PATH PYTHONPATH=$here/../admin-gui XDG_CONFIG_HOME=$place XDG_CACHE_HOME=$place LC_ALL=C.UTF-8 GTK_A11Y=atspi GSETTINGS_BACKEND=memory \
  GSETTINGS_SCHEMA_DIR=$build/data/administrator CLUSTER_TEMPLATE_PATH=$build/data/templates CLUSTER_ASKPASS_PROGRAM=$build/admin-gui/cluster-askpass \
  bash "$here/../admin-gui/with-display.sh" dbus-run-session -- \
  /usr/bin/python3 -B "$here/run-jobs.py" "$build/admin-gui/cluster-administrator" "$here"/jobs/job-*.py
step "done"
