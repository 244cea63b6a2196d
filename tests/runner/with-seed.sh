#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
#   with-seed.sh SIMULATION ARGUMENT...
#
# Starts a simulation at the seed that ./dev test has chosen.

[ -n "${CLUSTER_SEED:-}" ] || { echo "needs a seed: ./dev test --suite seeded"; exit 77; }
echo "the first seed is $CLUSTER_SEED"
exec "$@" --seed="$CLUSTER_SEED"
