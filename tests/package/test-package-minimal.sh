#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Checks the dependencies of the packages on a minimal Debian, installed without recommended packages. It serves first
# as the lab nodes of the lifecycle test, then as a workstation.
#
#   test-package-minimal.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/package/packages.sh
. "$here/packages.sh"
# shellcheck source=tests/package/debootstrap.sh
. "$here/debootstrap.sh"
need_debootstrap
need_package_tools
scratch=$(mktemp -d /var/tmp/cluster-minimal.XXXXXX)
trap 'rm -rf --one-file-system "$scratch"' EXIT
node=$scratch/node
workstation=$scratch/workstation

deb () { (cd "$workstation" && echo /packages/"$(basename packages/"$1"_*.deb)"); }
installed () { in_root "$1" dpkg-query --show | cut -f 1; }

"$here/build-once.sh" "$1"
step "a minimal Debian"
bootstrap "$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)" "$workstation"
install -D -m 644 -t "$workstation/packages" "$1"/packages/*.deb
cp -a "$workstation" "$node"

step "the command works by itself"
install_in "$workstation" "$(deb cluster-client)"
status=$(in_root "$workstation" cluster --demo status)
[[ $status == *web-shop* ]] || wrong "the demo does not run: $status"

step "a workstation gets no Corosync"
install_in "$workstation" "$(deb cluster-administrator)"
in_root "$workstation" cluster-administrator --help
install_in "$workstation" "$(deb cluster-server-dev)" "$(deb cluster-server-doc)"
! installed "$workstation" | grep -E "$node_packages" || wrong "the workstation has node packages"

step "a client and a resource type compile with the development files"
install_in "$workstation" gcc
cp "$source_dir"/docs/examples/resource-type/*.c "$workstation/root/"
printf '#include <cluster.h>\nint main (void) { return cluster_client_get_type () == 0; }\n' >"$workstation/client.c"
# shellcheck disable=SC2016 # the other shell expands it
in_root "$workstation" sh -ec 'gcc -o /client /client.c $(pkg-config --cflags --libs cluster-1.0); /client
  gcc -shared -fPIC -Wl,--no-undefined -o /module.so /root/*.c $(pkg-config --cflags --libs cluster-resource-1.0)'

step "nodes"
# What the lab and the test need to boot and observe a node. The dependencies of the product stay in apt's cache until a node installs it.
install_in "$node" systemd dbus procps busybox iproute2
install_in "$node" --download-only "$(deb cluster-server)" "$(deb cluster-client)"
! find "$node/var/cache/apt/archives" -name '*.deb' -printf '%f\n' | grep -E "$desktop_packages" || wrong "a node gets desktop packages"
CLUSTER_LAB_ROOT=$node "$here/test-package-lifecycle.sh" "$1"
