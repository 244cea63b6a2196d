#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# with-display.sh COMMAND...: runs it on a display of its own that nobody sees
set -euo pipefail

command -v Xvfb >/dev/null || { echo "skipped: Xvfb is not installed"; exit 77; }
place=$(mktemp -d /tmp/cluster-window.XXXXXX)
server=
trap '[ -z "$server" ] || kill "$server" 2>/dev/null || true; rm -rf "$place"' EXIT
# Cairo draws: Mesa is neither needed nor asked, and what it leaves behind is not taken for a leak of ours.
export GDK_DEBUG=${GDK_DEBUG-gl-disable}
export XDG_RUNTIME_DIR=$place XDG_STATE_HOME=${XDG_STATE_HOME:-$place/state} GDK_BACKEND=x11 GSK_RENDERER=cairo GTK_A11Y=${GTK_A11Y:-test} ADW_DISABLE_PORTAL=1

# Nobody watches, so animations and a blinking cursor would only cost frames.
mkdir "$place/gtk-4.0"
printf '[Settings]\ngtk-enable-animations=false\ngtk-cursor-blink=false\n' >"$place/gtk-4.0/settings.ini"
[ -n "${TEST_ANIMATIONS:-}" ] || export XDG_CONFIG_DIRS=$place:${XDG_CONFIG_DIRS:-/etc/xdg}

# The server chooses its number itself: of two that xvfb-run starts at once, one may lose its display to the other.
mkfifo "$place/number"
Xvfb -displayfd 3 -screen 0 1280x800x24 -nolisten tcp -noreset 3>"$place/number" >"$place/log" 2>&1 &
server=$!
read -r -t 60 number <"$place/number" || { cat "$place/log"; exit 1; }
DISPLAY=:$number "$@"
