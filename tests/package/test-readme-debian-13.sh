#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Builds the packages on Debian 13, and runs the README's lab with them on three minimal Debian 13 nodes.
#
#   test-readme-debian-13.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/package/packages.sh
. "$here/packages.sh"
# shellcheck source=tests/package/debootstrap.sh
. "$here/debootstrap.sh"
# shellcheck source=tests/lab/need.sh
. "$here/../lab/need.sh"
need_lab
need_debootstrap
scratch=$(mktemp -d /var/tmp/cluster-readme.XXXXXX)
trap 'rm -rf --one-file-system "$scratch"' EXIT
node=$scratch/node
builder=$scratch/builder

step "a minimal Debian 13"
bootstrap trixie "$node"
cp -a "$node" "$builder"

step "the packages"
build_in "$builder"

step "the nodes"
for name in server client; do cp "$builder/packages/cluster-$name"_*.deb "$node/root/$name.deb"; done
install_in "$node" systemd-sysv dbus iproute2 nftables openssh-server postgresql haproxy
# The nodes reach no mirror, so the product's dependencies wait in apt's cache.
install_in "$node" --download-only /root/{server,client}.deb
CLUSTER_LAB_ROOT=$node "$here/../lab/databases/test-readme.sh" "$1" "$node"/root/{server,client}.deb
