#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Draws every page of the Administrator, of the demo, in each way people may have it. FOLDER gets the faulty pictures, or all if ADMIN_PICTURES is set.
#
#   pictures.sh PROGRAM FOLDER
set -euo pipefail

source_dir=$CLUSTER_SOURCE_DIR
# shellcheck source=tests/demo/demo.bash
. "$source_dir/tests/demo/demo.bash"

program=$1
folder=$2
failed=
mkdir -p "$folder"
rm -f "$folder"/*.png
start_demo --quiet --seed 1

# draw NAME WIDTH [rtl]: its environment is for the program
draw () { bash "$source_dir/tests/admin-gui/with-display.sh" dbus-run-session -- "$program" "$1" "$2" "$folder" "${@:3}" || failed+=" $1"; }

export G_DEBUG=fatal-warnings
draw light 1240
ADW_DEBUG_COLOR_SCHEME=prefer-dark draw dark 1240
ADW_DEBUG_HIGH_CONTRAST=1 draw high-contrast 1240
draw narrow 360
draw right-to-left 1240 rtl
end_demo
[ -z "$failed" ] || die "not as it should be:$failed; see $folder"
