#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Makes the pictures of Cluster Administrator in docs/pictures/, of the demo cluster, on a display that nobody sees.
# The demo has no replicated database, so replication.png is taken from a lab, with tests/lab/administrator.sh.
#
#   screenshots.sh BUILD_DIRECTORY
set -euo pipefail

build=$(readlink -f "${1:?which build directory?}")
here=$(dirname "$(readlink -f "$0")")
pictures=$here/../docs/pictures
place=$(mktemp -d /tmp/cluster-pictures.XXXXXX)
size=1240x700

coproc DEMO { "$build/service/demo/cluster-demo" --quiet --seed 1; }
demo=$DEMO_PID
trap 'kill "$demo"; rm -rf "$place"' EXIT
read -r CLUSTER_BUS_ADDRESS <&"${DEMO[0]}"
export CLUSTER_BUS_ADDRESS XDG_RUNTIME_DIR=$place GSETTINGS_SCHEMA_DIR=$build/data/administrator GSETTINGS_BACKEND=memory
export GDK_BACKEND=x11 GSK_RENDERER=cairo GTK_A11Y=none LC_ALL=C.UTF-8

# picture NAME KEY...: what is on the screen after these keys; “agree” presses the button of a plan, and an argument with blanks is a command for xdotool
picture ()
{
  # Each begins without a past: the one before was killed, and would be brought back.
  # shellcheck disable=SC2016
  XDG_STATE_HOME=$place/$1 xvfb-run --auto-servernum --server-args "-screen 0 ${size}x24" dbus-run-session -- bash -c '
    picture=$1 program=$2
    shift 2
    "$program" & administrator=$!
    xdotool search --sync --onlyvisible --name "Demo" >/dev/null
    sleep 2 # it has no way to say that everything is drawn
    for key; do
      case $key in
        agree) xdotool mousemove 835 68 click 1 sleep 9 ;;
        *" "*) xdotool $key ;;
        *) xdotool key "$key" sleep 0.5 ;;
      esac
      xdotool search --onlyvisible --name "^Move: " windowmove 360 40 # as a window manager would
    done
    xdotool mousemove 0 0
    sleep 3
    import -window root "$picture"
    status=$?
    kill $administrator
    exit $status' bash "$pictures/$1.png" "$build/admin-gui/cluster-administrator" "${@:2}" 2>"$place/log" \
    || { cat "$place/log" >&2; return 1; }
  echo "docs/pictures/$1.png"
}

cluster () { "$build/cli/cluster" "$@" >/dev/null; }

cluster drill database --yes
picture overview
picture node F9 e l m Return
picture group F9 d a t a Return
picture move F9 d a t a Return ctrl+m
picture operations F9 d a t a Return ctrl+j ctrl+shift+m agree

cluster resource set vm-intranet-machine --private MigrationBandwidth=30
picture migration \
  "mousemove 655 252 mousedown 1 sleep 0.5 mousemove 700 252 sleep 0.5 mousemove 1050 272 sleep 1 mousemove 1060 272 sleep 1 mouseup 1 sleep 3" agree

cluster operation wait "$("$build/cli/cluster" operation list | grep vm-intranet | grep -oE '[0-9]+' | sed -n 1p)"
cluster resource set vm-intranet-machine --private MigrationBandwidth=0
cluster group offline builds --yes
cluster group delete builds --destroy --yes
# A slow migration holds the demo's simulated update at its second node.
cluster resource set vm-monitoring-machine --private MigrationBandwidth=2
cluster update --yes --no-wait
picture update "mousemove 1150 75 click 1 sleep 55"
