#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Stands for ssh(1) in tests, under that name on PATH: "logs in" to this machine, or fails as ssh does, by the name of the host. What it was called with is
# added to the file FAKE_SSH_LOG.
#
#   FAKE_SSH_PATH   where the far side finds cluster-bridge
#   FAKE_SSH_PIDS   a folder that gets a file for each host, with the process of its last login
#   FAKE_SSH_BUS    D-Bus address of the far side's bus
host="" batch=""
while [ $# -gt 0 ]; do
  case $1 in
    -o) [ "$2" != BatchMode=yes ] || batch=yes; shift 2 ;;
    --) host=${2#*@} command=$3; break ;;
    *) shift ;;
  esac
done
[ -z "$FAKE_SSH_LOG" ] || echo "$2" >>"$FAKE_SSH_LOG"

[ -z "$FAKE_SSH_PIDS" ] || echo $$ >"$FAKE_SSH_PIDS/$host.pid"
far_side=$(dirname "$(readlink -f "$0")")/far-side
[ -e "$FAKE_SSH_PATH/cluster-bridge" ] || FAKE_SSH_PATH=$far_side

fail () { echo "$*" >&2; exit 255; }
case $host in
  dead) fail "ssh: connect to host dead port 22: No route to host" ;;
  unknown) fail "ssh: Could not resolve hostname unknown: Name or service not known" ;;
  stranger) echo "No ED25519 host key is known for stranger and you have requested strict checking." >&2; fail "Host key verification failed." ;;
  closed) fail "anna@closed: Permission denied (publickey,password)." ;;
  asking)
    [ -z "$batch" ] || fail "anna@asking: Permission denied (password)."
    [ "$("$SSH_ASKPASS" "anna@asking's password: ")" = secret ] || fail "anna@asking: Permission denied (password)." ;;
  silent) exec sleep 600 ;;
  plain) FAKE_SSH_PATH=$far_side ;;
  bare) FAKE_SSH_PATH=/nonexistent ;;
  busless) FAKE_SSH_BUS=unix:path=/nonexistent/bus ;;
esac
echo "Welcome to $host"
export PATH="$FAKE_SSH_PATH" CLUSTER_BUS_ADDRESS="$FAKE_SSH_BUS" DBUS_SYSTEM_BUS_ADDRESS="$FAKE_SSH_BUS"
[ "$host" != slow ] || { /bin/sh -c "$command" | /usr/bin/python3 "$far_side/slow-line.py"; exit; }
exec /bin/sh -c "$command"
