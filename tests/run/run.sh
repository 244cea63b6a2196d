#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# What ./dev run does once everything is built: a cluster of one on a private bus, in namespaces of its own, with a web
# server and its address; shows the server come back after a crash and after a hang.
#
#   run.sh BUILD_DIRECTORY [--administrator]
#
# --administrator opens Cluster Administrator on it, and stays until that is closed. With a terminal it ends in a shell, from which the cluster can be played with; without, it exits 0 if the web server
# came back. Whatever it started ends with it.
set -euo pipefail
# Debian leaves it out for an ordinary user, and chroot is there.
export PATH=$PATH:/usr/sbin:/sbin

build=$(readlink -f "${1:?which build directory?}")
here=$(dirname "$(readlink -f "$0")")
address=10.20.30.80
limit_seconds=30
# In the root directory that is made below.
place=/cluster

die () { printf 'run: %s\n' "$*" >&2; exit 1; }
say () { printf '\n\033[1m%s\033[0m\n' "$*"; }

# try COMMAND...: shows a command as one would type it, and runs it
try ()
{
  local word line='$'

  for word; do
    [[ $word =~ ^[A-Za-z0-9_./:=@%+,-]+$ ]] || word="'$word'"
    line+=" $word"
  done
  printf '\n\033[32m%s\033[0m\n' "$line"
  "$@"
}

now_ms ()
{
  local time=${EPOCHREALTIME/[.,]/}

  echo $((time / 1000))
}

# within SECONDS COMMAND...: whether COMMAND became true in time
within ()
{
  local end=$((SECONDS + $1))
  shift

  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || return 1
    read -r -t 0.01 <> <(:) || true
  done
}

# Outside: namespaces in which everything ends when the first process ends.
enter_namespaces ()
{
  local unshare=(unshare --net --mount --pid --fork --kill-child --mount-proc)

  [ "$(id -u)" = 0 ] || unshare+=(--user --map-root-user)
  "${unshare[@]}" true 2>/dev/null || die "this system lets $(id -un) make no namespaces (${unshare[*]} fails)," \
    "so there is no place for the address; run it as root, or allow it: sysctl kernel.unprivileged_userns_clone=1"

  root=$(mktemp -d /tmp/cluster-run.XXXXXX)
  trap 'rmdir "$root"' EXIT
  "${unshare[@]}" "$here/run.sh" "$build" --mount "$root"
}

# A root directory of our own, with everything of the real one in it, and one more folder: modules load only from where
# nobody but root can write, and the real root belongs to a root whom an ordinary user's namespace does not know.
make_root ()
{
  local root=$1 entry

  mount -t tmpfs -o mode=755 cluster-run "$root"
  for entry in /*; do
    if [ -L "$entry" ]; then
      cp --no-dereference "$entry" "$root$entry"
    elif [ -d "$entry" ]; then
      mkdir "$root$entry"
      mount --rbind "$entry" "$root$entry" 2>/dev/null || rmdir "$root$entry"
    fi
  done
  mkdir "$root$place"
  exec chroot "$root" "$here/run.sh" "$build" --inside
}

# A network card with nothing at its other end.
make_network ()
{
  ip link set lo up
  ip link add web0 type veth peer name web1 2>/dev/null || ip link add web0 type dummy \
    || die "no network card can be made: this kernel has neither veth nor dummy"
  ip address add 10.20.30.1/24 dev web0
  ip link set web0 up
  ip link set web1 up 2>/dev/null || true
}

start_bus ()
{
  sed "s|@place@|$place|" "$here/bus.conf.in" >"$place/bus.conf"
  export DBUS_SYSTEM_BUS_ADDRESS=unix:path=$place/bus
  dbus-daemon --config-file="$place/bus.conf" --nofork --nopidfile --nosyslog 2>"$place/bus.log" &
  within $limit_seconds dbus-send --system --print-reply --dest=org.freedesktop.DBus / org.freedesktop.DBus.GetId || die "no bus: $(cat "$place/bus.log")"
}

# A module and its description are looked for in one folder.
start_clusterd ()
{
  local type

  mkdir "$place/state" "$place/run" "$place/types"
  for type in generic-application ip-address; do
    install -m 644 "$build/plugins/lib$type.so" "$build/plugins/$type.type" "$place/types"
  done
  "$build/service/main/clusterd" --standalone --bus-address "$DBUS_SYSTEM_BUS_ADDRESS" --state-dir "$place/state" \
    --run-dir "$place/run" --resource-type-dir "$place/types" --resource-monitor "$build/service/monitor/cluster-resource-monitor" >"$place/clusterd.log" 2>&1 &
  gdbus wait --address "$DBUS_SYSTEM_BUS_ADDRESS" --timeout $limit_seconds org.cluster.Service >/dev/null \
    || die "clusterd does not start: $(tail -n 20 "$place/clusterd.log")"
}

answers ()
{
  curl --silent --max-time 2 "http://$address/" | grep 'kept running' >/dev/null
}

# The web server that is running now, and not the one that was killed.
web_server ()
{
  pgrep --oldest --full "^busybox httpd .*$place/www"
}

is_new_one ()
{
  local process

  process=$(web_server) && [ "$process" != "$1" ] && answers
}

bring_up ()
{
  mkdir "$place/www"
  echo "Hello from a web server that is kept running." >"$place/www/index.html"

  say "A group with an address and a web server from Debian"
  try cluster group create web
  try cluster resource create web-address --group web --type ip-address "Address=$address" PrefixLength=24 Interface=web0
  try cluster resource create web-server --group web --type generic-application \
    "CommandLine=busybox httpd -f -p $address:80 -h $place/www" RestartThreshold=1000
  try cluster resource depend web-server web-address
  try cluster resource set web-server HealthCheck=http://:80/ HealthCheckInterval=1s HealthCheckTimeout=1s
  try cluster group online web
  try cluster status
  try curl --silent --show-error "http://$address/"
  within $limit_seconds answers || die "the web server is online, but does not answer"
}

# A health check acts only after it has passed.
is_guarded ()
{
  [[ $(cluster resource show web-server -g Health) == *"check=passing, check-acts=yes"* ]]
}

# break_and_see SIGNAL FAULT TITLE
break_and_see ()
{
  local broken began took

  within $limit_seconds is_guarded || die "the health check does not pass: $(cluster explain web-server)"
  broken=$(web_server) || die "the web server answers, but is not to be found"
  say "$3"
  began=$(now_ms)
  try kill "-$1" "$broken"
  within $limit_seconds is_new_one "$broken" || die "the web server did not come back; clusterd says:
$(tail -n 20 "$place/clusterd.log")"
  took=$(($(now_ms) - began))
  say "It answers again, as process $(web_server), $took ms after the $2:"
  try curl --silent --show-error "http://$address/"
}

play ()
{
  cat <<T

$(printf '\033[1mThe cluster runs until you leave this shell.\033[0m') What to try:

  cluster status                          cluster watch
  cluster group offline web               cluster group online web --plan
  cluster resource show web-server        cluster type list
  kill -KILL \$(pgrep -f httpd)            cluster events
  kill -STOP \$(pgrep -f httpd)            curl http://$address/
  cluster explain web-server
  busctl --address=\$DBUS_SYSTEM_BUS_ADDRESS tree org.cluster.Service

T
  printf 'PS1="(cluster) \\w\\$ "\n' >"$place/bashrc"
  bash --rcfile "$place/bashrc" -i || true
}

start_administrator ()
{
  CLUSTER_BUS_ADDRESS=$DBUS_SYSTEM_BUS_ADDRESS GSETTINGS_SCHEMA_DIR=$build/data/administrator \
    "$build/admin-gui/cluster-administrator" >"$place/administrator.log" 2>&1 &
  administrator=$!
}

inside ()
{
  local administrator=

  cd "$here/../.."
  export PATH=$build/cli:$PATH LD_LIBRARY_PATH=$build/lib/client NO_AT_BRIDGE=1
  make_network
  start_bus
  start_clusterd
  bring_up
  break_and_see KILL crash "Now the web server crashes"
  break_and_see STOP hang "Now it hangs. Its process still exists, so only the health check can tell"
  try cluster explain web-server
  [ -z "${CLUSTER_RUN_WINDOW:-}" ] || start_administrator
  if [ -t 0 ] && [ -t 1 ]; then
    play
  elif [ -n "$administrator" ]; then
    wait "$administrator" || die "Cluster Administrator ended: $(tail -n 5 "$place/administrator.log")"
  fi
}

case ${2:-} in
  '') enter_namespaces ;;
  --administrator)
    [ -x "$build/admin-gui/cluster-administrator" ] || die "Cluster Administrator was not built: it needs GTK 4.8, libadwaita 1.2 and GtkSourceView 5.6"
    [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ] || die "there is no display for Cluster Administrator here; run it in a graphical session"
    export CLUSTER_RUN_WINDOW=yes
    enter_namespaces
    ;;
  --mount) make_root "$3" ;;
  --inside) inside ;;
  *) die "what is '$2'?" ;;
esac
