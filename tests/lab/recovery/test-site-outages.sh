#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests alerts and maintenance mode when a node is isolated and when the cluster shuts down, and Pacemaker's sample
# alert agents if CLUSTER_PACEMAKER_ALERTS names their directory.
#
#   test-site-outages.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
open_lab site-outages 3 "$1"
# shellcheck source=tests/lab/site.sh
. "$here/site.sh"

service_has_ended () { ! on "$1" systemctl --quiet is-active clusterd && [ "$(process_of_service "$1" clusterd)" = 0 ]; }
# shellcheck disable=SC2016
lease_is_over () { on "$1" awk '{ getline uptime <"/proc/uptime"; exit !(uptime * 1e6 > $1 + 3e6) }' /run/cluster/lease; }
samples=${CLUSTER_PACEMAKER_ALERTS:-/usr/share/pacemaker/alerts}
[ ! -e "$samples/alert_file.sh.sample" ] || install -m 755 "$samples"/alert_*.sh.sample "$tree/opt"

step "three nodes"
make_site
on "$first" cluster alert create chat --webhook="http://$sink:8080/hook"
process=$(app_of "$first")

if [ -e "$tree/opt/alert_file.sh.sample" ]; then
  step "Pacemaker's sample agents"
  install -m 666 /dev/null "$shared/file"
  install -m 666 /dev/null "$shared/traps"
  # shellcheck disable=SC2016
  install -m 755 <(printf '#!/bin/sh\necho "$*" >>/shared/traps\n') "$shared/snmptrap"
  # The agent for mail calls "sendmail -t -r SENDER", and msmtp has no -r.
  install -m 755 <(printf '#!/bin/sh\nexec /usr/sbin/sendmail -t\n') "$shared/sendmail"
  on "$first" sh -ec "
    create () { name=\$1; shift; cluster alert create \$name --program=/opt/alert_\$name.sh.sample --severity=info --kind=node,fencing,resource \"\$@\"; }
    create file Recipient=/shared/file
    create smtp Recipient=ops@example.org Environment=PATH=/shared:/usr/bin
    create snmp Recipient=$sink Environment=trap_binary=/shared/snmptrap,SNMP_PERSISTENT_DIR=/tmp
    cluster resource restart app"
  within 60 has file "^[0-9:]*\.[0-9]\{6\}: Resource operation 'start' for 'app' on '$first': ok$"
  within 60 has mails "Resource operation 'stop' for 'app' on '$first': ok"
  within 60 has traps "Resource s app .*Operation s start .*ReturnCode i 0"
  process=$(app_of "$first")
fi

step "in maintenance mode, an isolated node reports its loss of quorum, keeps its group and is not fenced"
on "$first" cluster maintenance on
on "$first" nft 'add table ip corosync; add chain ip corosync in { type filter hook input priority 0; };
  add chain ip corosync out { type filter hook output priority 0; };
  add rule ip corosync in udp dport 5405-5406 drop; add rule ip corosync out udp dport 5405-5406 drop'
within 120 has hooks "^0 quorum-lost $first from $first"
within 120 has hooks "node-lost $first"
within 120 lease_is_over "$first"
[ "$(app_of "$first")" = "$process" ] || wrong "the service was stopped"
on "$first" nft delete table ip corosync
within 120 has hooks "quorum-regained $first"
within 120 are_up n1 n2 n3
[ "$(count hooks quorum-lost)" = 1 ] || wrong "quorum-lost was reported by others or twice: $(cat "$shared/hooks")"
! has hooks fenc || wrong "the node was fenced in maintenance mode"

step "a shutdown in maintenance mode leaves the service running, even without Corosync"
on "$first" cluster cluster shutdown --confirm=lab
for node in n1 n2 n3; do
  within 60 service_has_ended "$node"
done
for node in n1 n2 n3; do
  on "$node" systemctl stop corosync
done
within 120 lease_is_over "$first"
[ "$(app_of "$first")" = "$process" ] || wrong "the service was stopped"

step "the cluster takes the service back without a restart"
for node in n1 n2 n3; do
  on "$node" systemctl start corosync clusterd
done
within 120 are_up n1 n2 n3
on "$first" cluster maintenance off
within 60 group_is "$sink" web online "$first"
[ "$(app_of "$first")" = "$process" ] || wrong "the service was restarted"

step "a service that was started by hand is adopted when maintenance mode ends"
on "$first" cluster offline web
on "$first" cluster maintenance on web
on "$third" systemctl start app
process=$(app_of "$third")
on "$first" cluster online web
on "$first" cluster maintenance off web
within 60 group_is "$sink" web online "$third"
[ "$(app_of "$third") $(app_of "$first")" = "$process 0" ] || wrong "the service was not adopted"

step "an evicted node reports no loss of quorum"
losses=$(count hooks quorum-lost)
on "$first" cluster node drain "$third"
on "$first" cluster node evict "$third" --yes --confirm=lab
sleep 20
[ "$(count hooks quorum-lost)" = "$losses" ] || wrong "the eviction was reported as a loss: $(cat "$shared/hooks")"
