#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests which upgrades the packages refuse. The node is simulated in a mount namespace, with stand-ins for its tools.
#
#   test-upgrade-gate.sh MONITOR VERSION
set -euo pipefail

if [ "$1" != --inside ]; then
  unshare --map-root-user --mount true || { echo "needs a mount namespace"; exit 77; }
  exec unshare --map-root-user --mount bash "$0" --inside "$@"
fi
debian=$(dirname "$(readlink -f "$0")")/../../debian
wrong () { echo "$*" >&2; exit 1; }

grep -aqF "$3;" "$2" || wrong "a monitor does not contain its version in the form that the gate looks for"
for package in server client administrator server-libvirt server-dev; do
  [ "$(grep -v '^$\|^# \|^#!' "$debian/cluster-$package.preinst" | sed -n 1,2p | xargs)" = 'set -e #UPGRADE_GATE#' ] \
    || wrong "the preinst of cluster-$package does not begin with the gate"
done

mount -t tmpfs none /run
mount -t tmpfs none /var/lib
mkdir -p /run/{systemd/system,cluster,tools} /var/lib/cluster
cat >/run/tools/systemctl <<'END'
#!/bin/sh
case $1 in
  is-active) echo "$state"; [ "$state" = active ] ;;
  show) printf '%s\n\n' $monitors ;;
  *) echo "systemctl $*" >>/run/changes ;;
esac
END
cat >/run/tools/busctl <<'END'
#!/bin/sh
[ "$state" = active ] || exit 1
case $* in
  *' /org/cluster/Setup org.cluster.Setup Version') echo "s \"$version\"" ;;
  *' /org/cluster/Cluster org.cluster.Cluster ProtocolLevel') echo "u $level" ;;
  *) exit 1 ;;
esac
END
cat >/run/tools/dpkg-query <<'END'
#!/bin/sh
[ -n "$package" ] && printf %s "$package"
END
chmod +x /run/tools/*

# start_monitor VERSION: starts a program that has this version. An upgrade then deletes its file.
start_monitor ()
{
  { cat /bin/sleep; printf '%s;\0' "$1"; } >/run/sleep
  chmod +x /run/sleep
  /run/sleep 600 &
  until [ "$(readlink "/proc/$!/exe")" = /run/sleep ]; do kill -0 $!; done
  rm /run/sleep
}
trap 'kill $(jobs -p)' EXIT
start_monitor 0.4.0
old=$!
start_monitor 0.5.0
new=$!

# gate [NAME=VALUE...]: runs the gate on a node of release 0.5 at level 6, with these differences.
gate ()
{
  env PATH="/run/tools:$PATH" package=0.5.0 version=0.5.0 level=6 state=active monitors="0 $new" "$@" \
    sh -e "$debian/upgrade-gate.sh" "${action:-upgrade}" 2>&1
}
allows () { said=$(gate "$@") || wrong "refused with $*: $said"; }
# refuses STEP [NAME=VALUE...]
refuses ()
{
  ! said=$(gate "${@:2}") || wrong "allowed with ${*:2}"
  [[ $said == *"$1"* ]] || wrong "the refusal with ${*:2} does not name '$1': $said"
}

# A machine that is in no cluster.
allows package=0.3.0 version=0.3.0 level=1 monitors=
action=install allows package= state=inactive monitors=

# A node that runs resources.
touch /var/lib/cluster/node.conf
echo 0123456789abcdef >/run/cluster/active
allows
refuses 'cluster cluster raise-level' level=5
refuses 'cluster cluster shutdown' package=0.4.0 version=0.4.0 level=5
action=install refuses 'cluster cluster shutdown' package= version=0.1.0 level=1
refuses 'cluster node drain' monitors="$new $old"
for state in inactive failed activating; do refuses 'systemctl start clusterd' state=$state; done
allows package=0.6.0~deb12 state=failed
action=abort-upgrade allows level=5
allows DPKG_ROOT=/mnt level=5

# A node without resources, before and after the shutdown of its cluster.
echo '                ' >/run/cluster/active
refuses 'cluster cluster raise-level' level=5
refuses 'systemctl start clusterd' state=activating
allows package=0.1.0 state=inactive monitors="$old"

[ ! -e /run/changes ] || wrong "the gate has changed something: $(cat /run/changes)"
