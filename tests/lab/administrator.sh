#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Opens Cluster Administrator on a lab that is up, over ssh, as on any workstation. It runs on when this ends.
#
#   administrator.sh BUILD_DIRECTORY
set -euo pipefail

build=$(readlink -f "${1:?which build directory?}")
here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/lab/workstation.sh
. "$here/workstation.sh"
export CLUSTER_LAB=${CLUSTER_LAB:-lab}
place=/tmp/cluster-$CLUSTER_LAB/workstation

die () { echo "administrator: $*" >&2; exit 1; }

[ -x "$build/admin-gui/cluster-administrator" ] || die "it was not built: it needs GTK 4.8, libadwaita 1.2 and GtkSourceView 5.6"
[ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ] || die "there is no display here; run it in a graphical session"
rm -rf "$place"
mkdir -m 700 "$place"

make_ssh "$place"

export PATH=$place:$PATH LD_LIBRARY_PATH=$build/lib/client GSETTINGS_SCHEMA_DIR=$build/data/administrator
export CLUSTER_DEMO_PROGRAM=$build/service/demo/cluster-demo CLUSTER_ASKPASS_PROGRAM=$build/admin-gui/cluster-askpass
setsid "$build/admin-gui/cluster-administrator" --host root@n1 >"$place/log" 2>&1 </dev/null &
echo "Cluster Administrator shows the lab, over ssh to n1; what it says is in $place/log"
