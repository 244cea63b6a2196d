#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Tests a command as the health check of generic-service, with an nginx that is active but does not answer on the virtual IP address.
#
#   test-service-check.sh BUILD_DIRECTORY
set -euo pipefail

here=$(dirname "$(dirname "$(readlink -f "$0")")")
# shellcheck source=tests/lab/machines.sh
. "$here/machines.sh"
# shellcheck source=tests/lab/applications.sh
. "$here/applications.sh"
# shellcheck source=tests/lab/drills.sh
. "$here/drills.sh"
[ -x /usr/sbin/nginx ] || { echo "needs nginx: apt-get install nginx-light"; exit 77; }
open_lab check 2 "$1"
address=10.77.1.100

listen ()
{
  on "$1" tee /etc/nginx/nginx.conf >/dev/null <<END
pid /run/nginx.pid;
events {}
http { server { listen $2:80; if (-f /etc/broken) { return 503; } return 200; } }
END
}
is_restarted () { [ "$(on n1 systemctl show -P InvocationID nginx)" != "$invocation" ]; }

step "nginx on n2 listens only on localhost"
"$lab" up 2 --tree "$tree"
listen n1 $address
listen n2 127.0.0.1
make_cluster 2
on n1 cluster group create web --template=web-server --set=address=$address \
  --set=check="curl -fsS -o /dev/null http://$address/"
on n1 cluster resource set web-server PendingTimeout=10s
on n1 cluster move web n1
on n1 cluster online web

step "the drill finds the standby that does not answer"
drill n1 7 web
reports 'failed +Move web to n2.*failed its health check'
[[ $(on n1 cluster resource log web-server --node n2) == *"'curl' exited with code 7"* ]] || wrong "the log lacks the cause"
[[ $report != *"no HealthCheck"* ]] || wrong "the plan overlooks the check"
group_is n1 web online n1 || wrong "the group is not at home"

step "after the repair, the standby passes"
listen n2 $address
drill n1 0 web

step "a probe does not take a unit that fails its check for stopped"
invocation=$(on n1 systemctl show -P InvocationID nginx)
on n1 cluster resource maintenance web-server on
on n1 touch /etc/broken
report=$(on n1 cluster resource probe web-server)
echo "$report"
reports 'n1: controlled by the cluster'

step "a failed check restarts the unit"
on n1 cluster resource maintenance web-server off
within 30 is_restarted
on n1 rm /etc/broken
within 30 group_is n1 web online n1

step "a unit that was stopped in maintenance is started afterwards, as planned, and has not failed"
failures=$(on n1 cluster events --kind=resource-failed --severity=error)
on n1 sh -ec 'cluster maintenance on web; systemctl stop nginx; cluster resource probe web-server'
report=$(on n1 cluster maintenance off web --plan)
echo "$report"
reports 'web-server'
on n1 cluster maintenance off web
within 30 on n1 systemctl is-active nginx
within 30 group_is n1 web online n1
[ "$(on n1 cluster events --kind=resource-failed --severity=error)" = "$failures" ] || wrong "the stop counted as a failure"

step "without a check, the plan says so"
on n1 cluster resource set web-server HealthCheck=none
drill n1 0 web --plan
reports 'no HealthCheck.: web-server$'
