#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
#   cc-with-pch.sh COMPILER ARGUMENT...
#
# A compiler wrapper for development builds. Parsing the GIO and GTK headers takes most of the time for a typical file,
# so this precompiles them once for each set of options, in pch/ of the build directory. Meson's own c_pch works per
# target, which does not help hundreds of one-file tests.
#
# Every file then sees those headers whether it includes them or not. A missing #include is found by clang-tidy in
# new files, and by ./dev package and the long tests in all files.
#
# ccache keeps the objects, so that another clone or another build of the packages compiles only what differs.

# Leave linking, meson's checks and the introspection scanner alone.
[[ " $* " == *" -MD "* && " $* " == *"/glib-2.0 "* ]] || exec "$@"

header=gio/gio.h
options=()
includes=()
for argument in "${@:2}"; do
  case $argument in
    -I*/gtk-4.0) [ $header = adwaita.h ] || header=gtk/gtk.h ;;
    -I*/libadwaita-1) header=adwaita.h ;;
  esac
  case $argument in
    -f*-prefix-map=*) ;;
    -I/*) includes+=("$argument") ;;
    -D* | -O* | -f* | -g* | -m* | -std=* | -pthread | -Wwrite-strings) options+=("$argument") ;;
  esac
done

key=$(cksum <<<"$1 $header ${options[*]}")
pch=pch/${key%% *}.h

# Installing any package may have changed the headers.
is_current () { [ "$pch.gch" -nt /var/lib/dpkg/status ]; }

if ! is_current; then
  mkdir -p pch
  (
    flock 9
    is_current && exit
    [ -e "$pch" ] || echo "#include <$header>" >"$pch"
    # No two precompiled headers are alike, so ccache compares this sum instead.
    { "$1" --version; "$1" "${options[@]}" "${includes[@]}" -E -dD -P -x c "$pch"; } | sha256sum >"$pch.gch.sum"
    "$1" "${options[@]}" "${includes[@]}" -x c-header "$pch" -o "$pch.new" && mv "$pch.new" "$pch.gch"
  ) 9>"$pch.lock" || exit
fi
export CCACHE_DIR=${XDG_CACHE_HOME:-$HOME/.cache}/cluster-server/ccache CCACHE_SLOPPINESS=pch_defines,time_macros
CCACHE_DEPEND=1 CCACHE_PCH_EXTSUM=1 CCACHE_COMPILERCHECK=none CCACHE_NOHASHDIR=1 exec ccache "$@" -include "$pch"
