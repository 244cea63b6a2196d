#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Format 2 and `config commands` reproduce what only a cluster of several nodes has: owners, networks and interfaces.
set -euo pipefail
# shellcheck source=tests/demo/demo.bash
. "${CLUSTER_SOURCE_DIR:?the source directory}/tests/demo/demo.bash"

is_restored () { cluster config export --format=2 | diff "$place/whole.conf" -; }

# shellcheck disable=SC2119 # the default demo needs no options
start_demo
export CLUSTER_BUS_ADDRESS

step "an export changes nothing"
cluster config export --format=2 >"$place/whole.conf"
[[ $(cluster config apply "$place/whole.conf" --yes) == *"nothing to change"* ]] || die "the export was a change"

mapfile -t groups < <(cluster group list -g Name)
cluster group offline "${groups[@]}"
cluster resource remove-owner builds-address oak
cluster network rename office 'front net'
cluster interface rename elm:0 uplink
cluster interface set oak:0 Description='upper port'
cluster config export --format=2 >"$place/whole.conf"
cluster config commands >"$place/commands.sh"
grep -qx 'PossibleOwners = ash, elm' "$place/whole.conf" || die "the export has no possible owners"
printf 'format = 2\n[node ash]\n[node elm]\n[node oak]\n' >"$place/empty.conf"

step "the export restores the configuration"
cluster config apply "$place/empty.conf" --yes
[ -z "$(cluster group list -g Name)" ] || die "groups are left"
cluster config apply "$place/whole.conf" --yes
is_restored || die "the export did not restore the configuration"

step "the commands restore the configuration"
cluster config apply "$place/empty.conf" --yes
sed 's/=@FILE/=secret:power-strip/' "$place/commands.sh" | PATH=$build/cli:$PATH sh -e
is_restored || die "the commands did not restore the configuration"
end_demo
