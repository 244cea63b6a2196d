#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Builds the Debian packages and checks them without installing: versions, files, dependencies and lintian.
#
#   test-package-contents.sh BUILD_DIRECTORY VERSION
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
# shellcheck source=tests/package/packages.sh
. "$here/packages.sh"
need_package_tools
command -v lintian >/dev/null || skip "needs lintian: apt-get install lintian"
packages=$(readlink -f "$1")/packages
version=$2
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# has_files PACKAGE PATTERN...
has_files ()
{
  local files pattern

  files=$(dpkg-deb --fsys-tarfile "$packages/$1"_*.deb | tar --list)
  for pattern in "${@:2}"; do
    grep -q "/$pattern\$" <<<"$files" || wrong "$1 does not contain $pattern"
  done
}

# Prints what apt would install for these packages on an empty system, with their recommendations unless $recommends
# is "false".
closure ()
{
  local name files=()

  for name; do
    files+=("$packages/$name"_*.deb)
  done
  apt-get --simulate -o Dir::State::status="$scratch/status" -o Dir::Cache="$scratch" \
    -o APT::Install-Recommends="${recommends:-true}" install "${files[@]}" | sed -n 's/^Inst \([^ ]*\) .*/\1/p'
}

"$here/build-once.sh" "$1"
check_build_log "$packages/build.log"

step "there are seven packages, with the version of meson.build"
found=$(for file in "$packages"/*.deb; do dpkg-deb --show "$file"; done | sort)
expected=$(printf "%s\t$version\n" cluster-{administrator,client,server,server-dev,server-doc,server-libvirt,witness-server} | sort)
[ "$found" = "$expected" ] || wrong "the packages are: $found"

step "each package has its files"
has_files cluster-server clusterd clusterd.service cluster-bridge libip-address.so uidgid.d/cluster org.cluster.policy
has_files cluster-server apt.conf.d/50cluster-server
has_files cluster-client bin/cluster cluster-demo libcluster-1.so.0 Cluster-1.0.typelib web-server.template
has_files cluster-administrator cluster-administrator.1.gz bin/cluster-administrator cluster-askpass org.cluster.Administrator.desktop help/index.html
has_files cluster-server-dev cluster.h cluster-resource.h cluster-1.0.pc libcluster-1.so Cluster-1.0.gir
has_files cluster-server-doc resource-api.md examples/resource-type/
has_files cluster-server-libvirt libvirtual-machine.so virtual-machine.type qemu.d/cluster-server convert-to-virtual-machine
has_files cluster-witness-server bin/cluster-witness-server cluster-witness-server.{socket,service,conf,1.gz}
duplicates=$(for file in "$packages"/*.deb; do dpkg-deb --fsys-tarfile "$file" | tar --list; done | grep -v '/$' | sort | uniq --repeated)
[ -z "$duplicates" ] || wrong "several packages contain: $duplicates"

[[ $(dpkg-deb --field "$packages"/cluster-client_*.deb Depends) == *libsqlite3-0* ]] || wrong "libgda needs SQLite, but no package depends on it"

step "lintian reports no error"
check_lintian "$packages"/*.deb

step "a node needs no GTK, and a workstation needs no Corosync"
# shellcheck disable=SC2016 # apt expands it
[ -n "$(apt-get indextargets --format '$(FILENAME)' 'Created-By: Packages')" ] || skip "needs the package lists: apt-get update"
: >"$scratch/status"
node=$(closure cluster-server cluster-client)
grep -qx corosync <<<"$node" || wrong "a node does not get Corosync"
! grep -E "$desktop_packages" <<<"$node" || wrong "a node gets desktop packages"
grep -qx libsoup-3.0-0 <<<"$node" || wrong "a node does not get libsoup for webhooks"
grep -qx glib-networking <<<"$node" || wrong "a node does not get TLS"
lean=$(recommends=false closure cluster-server cluster-client)
! grep -E 'dconf|desktop-schemas|libsoup' <<<"$lean" || wrong "a node cannot do without parts of a desktop"
workstation=$(closure cluster-{client,administrator,server-dev,server-doc})
grep -q '^libgtk-4' <<<"$workstation" || wrong "a workstation does not get GTK"
! grep -E "$node_packages" <<<"$workstation" || wrong "a workstation gets node packages"
witness=$(closure cluster-witness-server)
! grep -E "$node_packages|$desktop_packages" <<<"$witness" || wrong "a witness server gets node or desktop packages"
