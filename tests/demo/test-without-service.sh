#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# A workstation: built with -Dservice=false, without the libraries that only a node needs, there are the command and the demo, and nothing of a node.
#
#   test-without-service.sh WITH_ADMINISTRATOR COMPILER MESON_OPTION...
#
# The options are those of the build under test, so that its object files can be linked again instead of being compiled twice.
set -euo pipefail
. "${CLUSTER_SOURCE_DIR:?the source directory}/tests/demo/demo.bash"

with_window=${1:?with Cluster Administrator: true or false}
compiler=${2:?the C compiler}
installed=$place/installed

# GIO itself needs libmount, so a workstation has that.
step "it is built where there is no Corosync"
cat >"$place/pkg-config" <<'T'
#!/bin/bash
for word; do
  [[ ! $word =~ ^(lib(cpg|quorum|votequorum|cmap|cfg|corosync_common|nl-3.0|nl-route-3.0)|polkit-(agent|gobject)-1)$ ]] || exit 1
done
exec pkg-config "$@"
T
cat >"$place/cc" <<T
#!/bin/sh
previous= object= depfile=
for word; do
  case \$previous in
    -o) object=\$word ;;
    -MF) depfile=\$word ;;
  esac
  previous=\$word
done
[ -n "\$depfile" ] && [ -e "$place/reused" ] && [ -f "$build/\$object" ] || exec $compiler "\$@"
echo "\$object" >>"$place/reused"
echo "\$object:" >"\$depfile"
exec cp "$build/\$object" "\$object"
T
chmod +x "$place/pkg-config" "$place/cc"
CC=$place/cc PKG_CONFIG=$place/pkg-config meson setup "$place/build" "$CLUSTER_SOURCE_DIR" --prefix=/usr --buildtype=plain "${@:3}" \
  -Dservice=false -Dadministrator="$with_window" -Dgir=false -Dtests=false >"$place/setup.log" 2>&1 || die "meson: $(tail -n 20 "$place/setup.log")"
# Objects that were compiled with another configuration are not reused.
! cmp --silent "$build/config.h" "$place/build/config.h" || touch "$place/reused"
DESTDIR=$installed nice meson install -C "$place/build" >"$place/install.log" 2>&1 || die "install: $(tail -n 40 "$place/install.log")"
if [ -s "$place/reused" ]; then
  xargs ninja -C "$build" -t deps <"$place/reused" >"$place/headers"
  grep -q '/glib\.h$' "$place/headers" || die "ninja does not list the headers of the objects"
  ! grep -E '/include/(corosync|libnl3|polkit-1)/' "$place/headers" || die "a workstation needs headers of a node's libraries"
fi

step "what is installed"
programs=$(cd "$installed" && find . -type f -perm -u+x ! -name '*.so*' ! -name 'cluster-administrator' ! -name '*askpass' | sort)
[ "$programs" = "./usr/bin/cluster
./usr/libexec/cluster/cluster-demo
./usr/libexec/cluster/cluster-from-pacemaker" ] || die "other programs than expected: $programs"
for folder in etc usr/lib/systemd usr/share/polkit-1 usr/share/dbus-1/system.d; do
  [ ! -e "$installed/$folder" ] || die "a workstation has $folder: $(find "$installed/$folder")"
done

step "the demo runs"
LD_LIBRARY_PATH=$(dirname "$(find "$installed/usr" -name libcluster-1.so.0)")
export LD_LIBRARY_PATH
demo=$installed/usr/libexec/cluster/cluster-demo
start_demo --quiet
"$installed/usr/bin/cluster" status | grep web-shop >/dev/null || die "no cluster"
if $with_window; then
  step "Cluster Administrator shows it"
  for name in '*.gschema.xml' '*.desktop' '*ip-address*.so' '*postgresql*'; do
    [ -n "$(find "$installed" -name "$name")" ] || die "no $name is installed"
  done
  export GSETTINGS_SCHEMA_DIR=$installed/usr/share/glib-2.0/schemas
  glib-compile-schemas "$GSETTINGS_SCHEMA_DIR"
  # shellcheck disable=SC2016
  bash "$CLUSTER_SOURCE_DIR/tests/admin-gui/with-display.sh" dbus-run-session -- bash -c \
    '"$1" & trap "kill $!" EXIT; timeout 60 xdotool search --sync --onlyvisible --name Demo' bash "$installed/usr/bin/cluster-administrator" || die "no window"
else
  [ ! -e "$installed/usr/bin/cluster-administrator" ] || die "Cluster Administrator was built all the same"
fi
end_demo
