#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Builds the examples of the manual as a vendor would, with nothing but what `meson install` puts in place, and runs them in a monitor.
# Usage: vendor-example.sh BUILD-DIR SOURCE-DIR PREFIX LIBDIR TEST-PROGRAM
set -euo pipefail
build=$1 source=$2 _prefix=$3 libdir=$4 program=$5
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT

# Only the Resource API: what a development package would hold.
DESTDIR="$root" meson install -C "$build" --no-rebuild --quiet --tags devel,runtime >/dev/null
export PKG_CONFIG_PATH="$root$libdir/pkgconfig" PKG_CONFIG_SYSROOT_DIR="$root"
for example in resource-type promotable-type; do
  cp -r "$source/docs/examples/$example" "$root/$example"
  # pkg-config puts the sysroot before every path; the system's own headers are not in it.
  make -C "$root/$example" --no-print-directory \
    PACKAGES=cluster-resource-1.0 \
    CFLAGS="-O2 -Wall -Werror $(PKG_CONFIG_SYSROOT_DIR='' pkg-config --cflags gio-unix-2.0) -Wl,-rpath-link,$root$libdir"
  make -C "$root/$example" --no-print-directory install DESTDIR="$root/vendor"
done
installed=$root/vendor$(pkg-config --variable=resourcetypedir cluster-resource-1.0)
test -f "$installed/presence-file.type"
test -f "$installed/role-file.type"
MONITOR_TEST_DIR=$installed "$program"
