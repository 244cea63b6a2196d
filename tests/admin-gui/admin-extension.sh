#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# admin-extension.sh PROGRAM MODULE LIBDIR: extensions that crash or may not be loaded, and the example of the manual, built with nothing but what
# `meson install` puts in place.
set -euo pipefail

# The script runs itself again, without arguments.
export USER_PROGRAM=${1:-${USER_PROGRAM:-}} FIXTURE=${2:-${FIXTURE:-}} LIBRARIES=${3:-${LIBRARIES:-}}
source_dir=$CLUSTER_SOURCE_DIR
# shellcheck source=tests/service/service.bash
. "$source_dir/tests/service/service.bash"

# What vendors do.
build_example ()
{
  DESTDIR="$place/root" meson install -C "$build" --no-rebuild --quiet --tags devel,runtime >/dev/null
  cp -r "$source_dir/docs/examples" "$place/examples"
  # pkg-config puts the sysroot before every path; the system's own headers are not in it.
  local flags
  flags="-O2 -Wall -Werror $(pkg-config --cflags libadwaita-1 gio-unix-2.0) -Wl,-rpath-link,$place/root$LIBRARIES"
  export PKG_CONFIG_PATH="$place/root$LIBRARIES/pkgconfig" PKG_CONFIG_SYSROOT_DIR="$place/root"
  make -C "$place/examples/resource-type" --no-print-directory PACKAGES=cluster-resource-1.0 CFLAGS="$flags"
  make -C "$place/examples/administrator-extension" --no-print-directory CFLAGS="$flags"
  make -C "$place/examples/administrator-extension" --no-print-directory install DESTDIR="$place/vendor"
  CLUSTER_ADMIN_EXTENSION_DIR=$place/vendor$(pkg-config --variable=extensiondir cluster-admin-extension-1.0)
  unset PKG_CONFIG_PATH PKG_CONFIG_SYSROOT_DIR
}

user () { bash "$source_dir/tests/admin-gui/with-display.sh" dbus-run-session -- "$USER_PROGRAM" "$@"; }

# crashes WHERE ASKED COMMAND...: from then on the extension is off, whoever opens a resource of its type
crashes ()
{
  local where=$1 asked=$2
  shift 2

  step "a crash in $where"
  ! EXTENSION_CRASH=$where user "$@" 2>/dev/null || die "no crash in $where"
  EXTENSION_CRASH=$where user properties app 'The last call was “'"$asked"'”'
  rm "$XDG_STATE_HOME/cluster-administrator/extensions/generic-application.off"
}

start_one_node
step "the example of the manual"
build_example
install -m 644 "$place/examples/resource-type/libpresence-file.so" "$place/examples/resource-type/presence-file.type" "$place/types"
adopt_service
end_service TERM
start_service "$place/state"
cluster group create web
cluster resource create app --group=web --type=generic-application CommandLine='sleep 1000'
cluster resource create here --group=web --type=presence-file Path=/run/here
export CLUSTER_BUS_ADDRESS=$DBUS_SYSTEM_BUS_ADDRESS CLUSTER_ADMIN_EXTENSION_DIR XDG_STATE_HOME=$place/home
user write here Path presence-file-path /run/there 'run/there' 'it begins with “/”'
user rows here Path 0
user write "node/$(cluster node list -g Name)" PresenceFileContact presence-file-contact 'Storage team'
user page here 'There will be /run/here'
user pages presence-file Path presence-file-path /run/new 'run/new' 'it begins with “/”'
user menu resource here '_Look for the File' 'There is no file yet'
user menu resource here 'Where the _Files Are' 'here: /run/here'
user menu group web 'Where the _Files Are' 'here: /run/here'
user menu type presence-file 'Where the _Files Are' 'here: /run/here'
! user menu resource app 'Where the _Files Are' 2>/dev/null || die "an action is there for a resource of another type"

step "an extension that was built against the headers of release 0.5"
mkdir "$place/0.5"
# shellcheck disable=SC2046
cc -shared -fPIC -I "$source_dir/tests/compat/0.5/include" -o "$place/0.5/presence-file.so" \
  "$source_dir/tests/compat/0.5/examples/presence-file-page.c" $(pkg-config --cflags --libs libadwaita-1 gio-unix-2.0)
CLUSTER_ADMIN_EXTENSION_DIR=$place/0.5
user write here Path presence-file-path /run/there
user properties group/web 'Failover threshold'
user page here 'There will be /run/here'
user menu group web 'Where the _Files Are' 'here: /run/here'

if [ -x /usr/lib/ocf/resource.d/heartbeat/Dummy ]; then
  step "an OCF agent describes itself"
  cluster resource create agent --group=web --type=ocf-agent Agent=ocf:heartbeat:Dummy
  install -D -m 644 "$build/plugins/ocf-agent/administrator/ocf-agent.so" "$place/ours/ocf-agent.so"
  CLUSTER_ADMIN_EXTENSION_DIR=$place/ours
  user properties agent 'State file'
  user write agent Parameters state "$place/dummy"
fi

folder=$place/extensions
install -D -m 644 "$FIXTURE" "$folder/generic-application.so"
CLUSTER_ADMIN_EXTENSION_DIR=$folder
step "the next start says which one crashed, and a switch brings it back"
! EXTENSION_CRASH=startup user properties app zzz 2>/dev/null || die "no crash"
EXTENSION_CRASH=startup user start 'The extension “generic-application” crashed and has been disabled'
user switch
user properties app 'the page of the fixture'

crashes startup startup properties app zzz
crashes create_properties create_properties properties app zzz
crashes later create_properties properties app zzz
crashes validate validate type app StopTimeoutMs '3 s'
crashes create_status create_status page app zzz
crashes create_pages create_pages pages generic-application CommandLine none none
crashes is_possible misbehave menu resource app _Misbehave
crashes activate misbehave menu resource app _Misbehave

step "what may not be loaded"
user page app 'The fixture has no status.'
EXTENSION_ABI=99 user properties app 'The extension was built for version 99 of the extension API'
chmod o+w "$folder"
user properties app "Run: chmod go-w '$folder'"
chmod o-w "$folder"
chmod g+w "$folder/generic-application.so"
user properties app "Run: chmod go-w '$folder/generic-application.so'"
