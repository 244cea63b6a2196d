#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests the demonstration group in booted machines, and with it what only they can show of disks, file systems and
# names: mounts that all of the machine sees, loop devices, rights of monitors, what outlives which death.
#
#   test-demo-group.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/need.sh
. "$here/need.sh"
need_lab

for program in nginx mkfs.ext4 named nsupdate; do
  command -v "$program" >/dev/null || { echo "needs $program: apt-get install nginx-light e2fsprogs bind9 bind9-dnsutils"; exit 77; }
done
if ! losetup --find >/dev/null 2>&1; then
  echo "needs loop devices, which this container does not give"
  exit 77
fi

build=$1
export CLUSTER_LAB=demo-group
lab=$here/lab.sh
tree=$(mktemp -d)
page=http://10.77.1.100/

ended ()
{
  local code=$?

  if [ $code != 0 ]; then
    "$lab" exec n1 journalctl --no-pager -o short-monotonic -n 60 -u clusterd -u 'cluster-resource-monitor@*' || true
    "$lab" exec n1 cluster status || true
  fi
  "$lab" down || true
  rm -rf "$tree"
}
trap ended EXIT

step () { printf '\n== %s\n' "$*"; }
wrong () { echo "WRONG: $*"; exit 1; }
on () { "$lab" exec n1 "$@"; }

# within SECONDS COMMAND...
within ()
{
  local end=$((SECONDS + $1))
  shift

  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || wrong "not in time: $*"
    read -r -t 0.05 <> <(:) || true
  done
}

state_of () { on cluster resource show "$1" -g State; }
is () { [ "$(state_of "$1")" = "$2" ]; }
serves () { on curl --silent --fail --max-time 5 "$page" | grep 'disk of the group' >/dev/null; }
# Seen from the first process of the machine, not from a monitor
mounts () { on grep -c ' /srv/web ' /proc/1/mountinfo || true; }
loops () { on losetup --noheadings --output NAME --associated /shared/web-disk | wc -l; }
monitor_of () { on cluster resource show "$1" -g MonitorProcess; }
has_monitor () { [ "$(monitor_of "$1")" -gt 0 ]; }
is_another_monitor () { has_monitor "$1" && [ "$(monitor_of "$1")" != "$2" ]; }
is_whole () { is web-disk online && is web-files online && is web-server online && serves && [ "$(mounts)" = 1 ] && [ "$(loops)" = 1 ]; }
service_answers () { on cluster cluster show; }
has_service () { on cluster setup show; }

step "installing"
DESTDIR=$tree meson install -C "$build" --no-rebuild --quiet
"$lab" up 1 --tree "$tree"
within 30 has_service
on cluster create Lab --address=10.77.1.1 --address=10.77.2.1
within 30 service_answers

step "the group comes online, and serves what is on its disk"
"$here/demo-group.sh" n1
is_whole || wrong "the group is not whole"

step "a mount that vanishes comes back"
on umount --lazy /srv/web
within 20 is_whole

for resource in web-files web-disk; do
  step "the monitor of $resource dies: the group is whole again"
  pid=$(monitor_of "$resource")
  on kill -KILL "$pid"
  within 30 is_another_monitor "$resource" "$pid"
  within 30 is_whole
done

step "clusterd and all monitors die together, where nothing is started again: what they left goes with the group"
on cluster pause n1
pid=$(on systemctl show --value --property MainPID clusterd)
on kill -KILL "$pid" "$(monitor_of web-disk)" "$(monitor_of web-files)" "$(monitor_of web-address)" "$(monitor_of web-server)"
within 30 is web-files offline
[ "$(mounts)" = 1 ] || wrong "the mount went with its monitor: this tests nothing"
within 30 on cluster group offline web
is_cleared () { [ "$(mounts) $(loops)" = "0 0" ] && [ -z "$(on ip -4 address show to 10.77.1.100)" ]; }
within 30 is_cleared
on cluster resume n1
on cluster group online web
within 30 is_whole

step "a power cut: the group is whole again"
on sh -c 'echo kept >/srv/web/pages/kept && sync'
"$lab" kill n1
"$lab" start n1
within 30 service_answers
within 30 is_whole
on curl --silent --fail "${page}kept" | grep kept >/dev/null || wrong "what was written is lost"

step "who uses it is ended"
on sh -c 'cd /srv/web && setsid sleep 471102 >/dev/null 2>&1 &'
on cluster resource offline web-files
within 30 is web-files offline
[ "$(mounts)" = 0 ] || wrong "it is still mounted"
on pgrep --full '^sleep 471102$' && wrong "its user still runs"
on cluster group online web
within 30 is_whole

step "a name is registered, by a monitor that may read keys and do nothing else"
# shellcheck disable=SC2016
on sh -eu -c '
  mkdir -p /var/tmp/dns && cd /var/tmp/dns
  tsig-keygen cluster >/etc/cluster/web.key && chmod 600 /etc/cluster/web.key
  printf "\$TTL 60\n@ IN SOA ns admin 1 3600 600 86400 60\n@ IN NS ns\nns IN A 127.0.0.1\n" >zone
  cat >named.conf' <<'N'
include "/etc/cluster/web.key";
options { directory "/var/tmp/dns"; pid-file none; session-keyfile "/var/tmp/dns/session.key"; recursion no;
  listen-on { 127.0.0.1; }; listen-on-v6 { none; }; dnssec-validation no; };
controls { };
zone "example.test" { type primary; file "zone";
  update-policy { grant cluster subdomain web.example.test. A AAAA TXT; }; };
N
on systemd-run --quiet --unit lab-named named -f -c /var/tmp/dns/named.conf
within 20 on dig +short +time=1 @127.0.0.1 ns.example.test
on cluster resource create web-name --group web --type network-name HostName=web Zone=example.test Server=127.0.0.1 \
  KeyFile=/etc/cluster/web.key "Addresses=['10.77.1.100']"
on cluster resource depend web-name web-address
on cluster resource online web-name
within 20 is web-name online
[ "$(on dig +short @127.0.0.1 web.example.test)" = 10.77.1.100 ] || wrong "the name is not in DNS"
rights=$(on grep '^CapEff:' "/proc/$(monitor_of web-name)/status" | cut -f 2)
[ "$rights" = 0000000000000004 ] || wrong "the monitor of network-name has the capabilities $rights, not dac_read_search alone"

step "offline, nothing is left"
on cluster group offline web
within 30 is web-disk offline
[ "$(mounts)" = 0 ] || wrong "it is still mounted"
[ "$(loops)" = 0 ] || wrong "the loop device is left"
[ -z "$(on ls /dev/cluster)" ] || wrong "the disk's name is left"
[ -z "$(on dig +short @127.0.0.1 web.example.test)" ] || wrong "the name is left"

step "an orderly shutdown unmounts"
on cluster group online web
within 30 is_whole
"$lab" stop n1
[ -z "$(losetup --noheadings --output NAME --associated "/tmp/cluster-$CLUSTER_LAB/shared/web-disk")" ] \
  || wrong "the loop device is left"
step "done"
