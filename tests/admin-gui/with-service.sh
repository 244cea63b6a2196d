#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Runs the program $TEST_PROGRAM on a display that nobody sees, with a service that has the groups “web” and “mail”, and in
# them “app” and “smtp”, and the fence device “power”.
# $CLUSTER_SERVICE is its process; the script $CLUSTER_SERVICE_START starts it anew.
set -euo pipefail

source_dir=$CLUSTER_SOURCE_DIR
# shellcheck source=tests/service/service.bash
. "$source_dir/tests/service/service.bash"

start_one_node
export CLUSTER_BUS_ADDRESS=$DBUS_SYSTEM_BUS_ADDRESS CLUSTER_COMMAND=$build/cli/cluster CLUSTER_SERVICE=$!
export CLUSTER_SERVICE_START=$place/start
{
  declare -p build clusterd limit_seconds place
  declare -f die start_service
  # A service leaves the bus before it has closed its database.
  echo "flock --wait $limit_seconds $place/state/cluster.lock true"
  echo start_service
} >"$CLUSTER_SERVICE_START"
cluster group create web
cluster group create mail
cluster resource create app --group=web --type=generic-application CommandLine='sleep 1000'
cluster resource create smtp --group=mail --type=generic-application CommandLine='sleep 1000'
cluster resource add-checkpoint app "/etc/it's there"
cluster fence create power --agent=fence_apc
bash "$source_dir/tests/admin-gui/with-display.sh" dbus-run-session -- "$TEST_PROGRAM"
