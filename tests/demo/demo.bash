# SPDX-License-Identifier: GPL-2.0-or-later
# What the scripts of this folder share: a place that is removed, and a demo that ends with the script.

limit_seconds=60
build=${CLUSTER_BUILD_DIR:?the build directory}
demo=$build/service/demo/cluster-demo
place=$(mktemp -d)
trap clean_up EXIT
mkdir "$place/tmp" "$place/runtime"
export TMPDIR=$place/tmp XDG_RUNTIME_DIR=$place/runtime CLUSTER_DEMO_PROGRAM=$demo

die () { printf '%s: %s\n' "${0##*/}" "$*" >&2; exit 1; }
step () { printf -- '- %s\n' "$*"; }
cluster () { "$build/cli/cluster" "$@"; }

# within SECONDS COMMAND...: whether COMMAND became true in time
within ()
{
  local end=$((SECONDS + $1))
  shift

  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || return 1
    read -r -t 0.02 <> <(:) || true
  done
}

has_no_demo () { ! compgen -G "$place/tmp/cluster-demo.*"; }

# A demo writes to its directory until it exits, and then removes it. A shared demo exits when it is idle.
clean_up ()
{
  [ -z "${DEMO_PID:-}" ] || kill "$DEMO_PID" 2>/dev/null || true
  within $limit_seconds has_no_demo || die "a demo has not exited"
  rm -rf "$place"
}

# Starts a demo with these options; it lives for as long as this script holds the other end of its standard input.
start_demo ()
{
  coproc DEMO { exec "$demo" "$@" 2>"$place/demo.log"; }
  demo_process=$DEMO_PID
  read -r -t $limit_seconds -u "${DEMO[0]}" CLUSTER_BUS_ADDRESS || die "no address: $(cat "$place/demo.log")"
  export CLUSTER_BUS_ADDRESS
}

# Lets it go, and waits for its end: its exit status is in $ended.
end_demo ()
{
  local input=${DEMO[1]}

  ended=0
  exec {input}>&-
  wait "$demo_process" || ended=$?
}

# A process that is gone, or only waits for its parent to ask how it ended.
ends () { [[ ! -e /proc/$1 || $(ps -o state= -p "$1") == Z ]]; }
