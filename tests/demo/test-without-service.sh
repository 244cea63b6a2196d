#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# A workstation: built with -Dservice=false, without the libraries that only a node needs, there are the command and the demo, and nothing of a node.
set -euo pipefail
. "${CLUSTER_SOURCE_DIR:?the source directory}/tests/demo/demo.bash"

with_window=${1:?with Cluster Administrator: true or false}
installed=$place/installed

step "it is built where there is no Corosync"
cat >"$place/pkg-config" <<'T'
#!/bin/bash
for word; do
  [[ ! $word =~ ^(lib(cpg|quorum|votequorum|cmap|cfg|corosync_common|nl-route-3.0)|mount|polkit-(agent|gobject)-1)$ ]] || exit 1
done
exec pkg-config "$@"
T
chmod +x "$place/pkg-config"
PKG_CONFIG=$place/pkg-config meson setup "$place/build" "$CLUSTER_SOURCE_DIR" --prefix=/usr --buildtype=plain -Dservice=false -Dadministrator="$with_window" -Dgir=false \
  >"$place/setup.log" 2>&1 || die "meson: $(tail -n 20 "$place/setup.log")"
DESTDIR=$installed nice meson install -C "$place/build" >"$place/install.log" 2>&1 || die "install: $(tail -n 40 "$place/install.log")"

step "what is installed"
programs=$(cd "$installed" && find . -type f -perm -u+x ! -name '*.so*' ! -name 'cluster-administrator' ! -name '*askpass' | sort)
[ "$programs" = "./usr/bin/cluster
./usr/libexec/cluster/cluster-demo" ] || die "other programs than expected: $programs"
for folder in etc usr/lib/systemd usr/share/polkit-1 usr/share/dbus-1/system.d; do
  [ ! -e "$installed/$folder" ] || die "a workstation has $folder: $(find "$installed/$folder")"
done

step "the demo runs"
LD_LIBRARY_PATH=$(dirname "$(find "$installed/usr" -name libcluster-1.so.0)")
export LD_LIBRARY_PATH
demo=$installed/usr/libexec/cluster/cluster-demo
start_demo --quiet
"$installed/usr/bin/cluster" status | grep -q web-shop || die "no cluster"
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
