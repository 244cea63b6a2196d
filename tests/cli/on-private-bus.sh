#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# on-private-bus.sh SCRIPT: runs a Python script that uses real_service.py, with a private bus and the built resource types.
set -euo pipefail

# start_bus runs this file again, without arguments, in a namespace that ends with it.
export CLUSTER_TEST_SCRIPT=${CLUSTER_TEST_SCRIPT:-$1}

# shellcheck source=tests/bus/one-node.bash
. "$CLUSTER_SOURCE_DIR/tests/bus/one-node.bash"

start_bus
find "$build/plugins" \( -name '*.so' -o -name '*.type' \) -exec install -m 644 {} "$place/types" \;
PYTHONPATH=$CLUSTER_SOURCE_DIR/tests/cli /usr/bin/python3 -B "$CLUSTER_TEST_SCRIPT"
