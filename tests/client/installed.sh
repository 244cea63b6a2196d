#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Builds the examples with nothing but what `meson install` puts in place, as their readers would.
# Usage: installed.sh BUILD-DIR SOURCE-DIR LIBDIR
set -euo pipefail
build=$1 source=$2 libdir=$3
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT

DESTDIR="$root" meson install -C "$build" --no-rebuild --quiet --tags devel,runtime >/dev/null
# pkg-config puts the sysroot before every path; the system's own headers are not in it.
read -ra base < <(pkg-config --cflags --libs gio-2.0)
export PKG_CONFIG_PATH="$root$libdir/pkgconfig" PKG_CONFIG_SYSROOT_DIR="$root"
read -ra ours < <(pkg-config --cflags --libs cluster-1.0)

for name in list-groups online-group; do
  cc -Wall -Wextra -Wno-unused-parameter -Werror "$source/docs/examples/client/$name.c" -o "$root/$name" "${ours[@]}" "${base[@]}"
  # Without a bus it says so.
  if LD_LIBRARY_PATH="$root$libdir" CLUSTER_BUS_ADDRESS=unix:path="$root/none" "$root/$name" web 2>"$root/said"; then
    echo "$name ended well without a bus" >&2
    exit 1
  fi
  grep -q "$root/none" "$root/said" || { cat "$root/said" >&2; exit 1; }
done

# A program may use both interfaces, and may be written in C++.
for header in cluster.h cluster-resource.h; do
  echo "#include <$header>"
done >"$root/both.c"
# Programs that were written against a release may still be C11.
cc -std=gnu11 -Wall -Werror -fsyntax-only "$root/both.c" "${ours[@]}" "${base[@]}"
if command -v c++ >/dev/null; then
  c++ -x c++ -Wall -Werror -fsyntax-only - "${ours[@]}" "${base[@]}" <<<'#include <cluster.h>'
fi
